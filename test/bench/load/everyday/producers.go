package main

import (
	"context"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	batchBytes = 16 << 10
	linger     = 5 * time.Millisecond
	// A producer blocks when this many of its records are not yet acknowledged.
	bufferedRecords = 10_000
)

type producer struct {
	id     int
	client *kgo.Client
	random *rand.Rand
	// The next sequence number of each partition.
	sequences []uint64
}

// Acknowledged records are reused, so that producing allocates nothing.
var spareRecords = sync.Pool{New: func() any { return &kgo.Record{Value: make([]byte, valueBytes)} }}

func codecNamed(name string) kgo.CompressionCodec {
	codec, known := map[string]kgo.CompressionCodec{
		"none":   kgo.NoCompression(),
		"lz4":    kgo.Lz4Compression(),
		"snappy": kgo.SnappyCompression(),
		"zstd":   kgo.ZstdCompression(),
		"gzip":   kgo.GzipCompression(),
	}[name]
	if !known {
		fail("-codec must be none, lz4, snappy, zstd or gzip, not %q", name)
	}
	return codec
}

func newProducers(topic string, codec kgo.CompressionCodec) []*producer {
	lingers := linger
	if *waits {
		lingers = 0
	}
	producers := make([]*producer, *producerCount)
	for id := range producers {
		client := newClient(
			kgo.DefaultProduceTopic(topic),
			kgo.RequiredAcks(kgo.AllISRAcks()),
			kgo.RecordPartitioner(kgo.ManualPartitioner()),
			kgo.ProducerBatchCompression(codec),
			kgo.ProducerBatchMaxBytes(batchBytes),
			kgo.ProducerLinger(lingers),
			kgo.MaxBufferedRecords(bufferedRecords),
			kgo.RecordDeliveryTimeout(timeout),
			kgo.StopProducerOnDataLossDetected(),
		)
		producers[id] = &producer{id, client, rand.New(rand.NewPCG(uint64(id), 3)), make([]uint64, *partitions)}
	}
	return producers
}

// produceAll runs all producers for a time, and returns the number of records when all are acknowledged.
func produceAll(producers []*producer, length time.Duration) int64 {
	var records atomic.Int64
	var running sync.WaitGroup
	begin := now()
	for _, producer := range producers {
		running.Go(func() { records.Add(producer.produce(begin, begin+length)) })
	}
	running.Wait()
	return records.Load()
}

// produce sends at least one record. At a fixed rate it skips no record that is due, unless the time is over.
func (p *producer) produce(begin, end time.Duration) (sent int64) {
	for at := now(); at < end || sent == 0; at = now() {
		due := at
		if *rate > 0 {
			turn := sent*int64(*producerCount) + int64(p.id)
			due = begin + time.Duration(float64(turn) / *rate * float64(time.Second))
		}
		if due > at {
			time.Sleep(max(min(due, end)-at, time.Millisecond))
			continue
		}
		p.send(due)
		sent++
	}
	check(p.client.Flush(context.Background()), "flush a producer")
	return sent
}

func (p *producer) send(due time.Duration) {
	key := p.random.IntN(keyCount)
	partition := int32(key % len(p.sequences))
	record := spareRecords.Get().(*kgo.Record)
	*record = kgo.Record{Key: keys[key], Value: record.Value, Headers: headers(), Partition: partition, Timestamp: started.Add(due)}
	fillValue(record.Value, p.id, partition, p.sequences[partition], due)
	p.sequences[partition]++
	if *waits {
		acknowledged(record, p.client.ProduceSync(context.Background(), record).FirstErr())
	} else {
		p.client.Produce(context.Background(), record, acknowledged)
	}
}

func acknowledged(record *kgo.Record, err error) {
	check(err, "produce a record")
	spareRecords.Put(record)
}
