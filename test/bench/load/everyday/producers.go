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
	linger = 5 * time.Millisecond
	// A producer blocks when this many of its records are not yet acknowledged.
	bufferedRecords = 10_000
)

type producer struct {
	// The id is unique among the producers of all services.
	id    int
	topic string
	// A short-lived producer has no lasting client.
	client *kgo.Client
	random *rand.Rand
	// The next sequence number of each partition.
	sequences []uint64
}

// With -live, the producers stop when the standard input is closed.
var inputClosed atomic.Bool

// Acknowledged records are reused, so that producing allocates nothing.
var spareRecords = sync.Pool{New: func() any { return &kgo.Record{Value: make([]byte, *valueBytes)} }}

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

func newProducer(id int, topic string) *producer {
	p := &producer{id: id, topic: topic, random: rand.New(rand.NewPCG(uint64(id), 3)), sequences: make([]uint64, *partitions)}
	if !*shortLived {
		p.client = newClient(producerOptions(topic)...)
	}
	return p
}

func producerOptions(topic string) []kgo.Opt {
	lingers := linger
	if *waits || *shortLived || *live {
		lingers = 0
	}
	return []kgo.Opt{
		kgo.DefaultProduceTopic(topic),
		kgo.RequiredAcks(kgo.AllISRAcks()),
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(codecNamed(*codecName)),
		kgo.ProducerBatchMaxBytes(int32(*batchBytes)),
		kgo.ProducerLinger(lingers),
		kgo.MaxBufferedRecords(bufferedRecords),
		kgo.RecordDeliveryTimeout(timeout),
		kgo.StopProducerOnDataLossDetected(),
	}
}

func allProducers() int { return *serviceCount * *producerCount }

// produceAll runs all producers for a time, and returns the number of records of each service when all are acknowledged.
func produceAll(services []*service, length time.Duration) []atomic.Int64 {
	records := make([]atomic.Int64, len(services))
	var running sync.WaitGroup
	begin := now()
	for index, service := range services {
		for _, producer := range service.producers {
			running.Go(func() { records[index].Add(producer.produce(begin, begin+length)) })
		}
	}
	running.Wait()
	return records
}

// produce sends at least one record. At a fixed rate it skips no record that is due, unless the time is over.
func (p *producer) produce(begin, end time.Duration) (sent int64) {
	for at := now(); (at < end && !inputClosed.Load()) || sent == 0; at = now() {
		due := at
		if *rate > 0 {
			turn := sent*int64(allProducers()) + int64(p.id)
			due = begin + time.Duration(float64(turn) / *rate * float64(time.Second))
		}
		if due > at {
			time.Sleep(max(min(due, end)-at, time.Millisecond))
			continue
		}
		p.send(due)
		sent++
	}
	if p.client != nil {
		check(p.client.Flush(context.Background()), "flush a producer")
	}
	return sent
}

func (p *producer) send(due time.Duration) {
	key := p.random.IntN(keyCount)
	partition := int32(key % len(p.sequences))
	record := spareRecords.Get().(*kgo.Record)
	*record = kgo.Record{Key: keys[key], Value: record.Value, Headers: headers(), Partition: partition, Timestamp: started.Add(due)}
	fillValue(record.Value, p.id, partition, p.sequences[partition], due)
	p.sequences[partition]++
	if *shortLived {
		client := newClient(producerOptions(p.topic)...)
		acknowledged(record, client.ProduceSync(context.Background(), record).FirstErr())
		client.Close()
	} else if *waits {
		acknowledged(record, p.client.ProduceSync(context.Background(), record).FirstErr())
	} else {
		p.client.Produce(context.Background(), record, acknowledged)
	}
}

func acknowledged(record *kgo.Record, err error) {
	check(err, "produce a record")
	spareRecords.Put(record)
}
