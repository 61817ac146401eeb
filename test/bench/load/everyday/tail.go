package main

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const (
	// How long the program waits for a record or a response before it fails.
	timeout = 60 * time.Second
	// The Java client's default for fetch.max.wait.ms.
	fetchMaxWait = 500 * time.Millisecond
)

// A tail is a consumer that verifies every record.
type tail struct {
	topic, group string
	client       *kgo.Client
	mutex        sync.Mutex
	// The next offset of each partition, and the next sequence number of each producer in each partition.
	offsets   []int64
	sequences [][]uint64
	// The records since the previous call of await.
	received  int64
	latencies *histogram
	progress  chan struct{}
	// With -live, the time at which each record was due, and its latency.
	samples [][2]float64
	// Held during a commit, so that closing the client does not interrupt one.
	committing sync.Mutex
}

// startTail returns when the consumer fetches from the end of the topic. With a group it commits after every poll.
func startTail(topics *topics, topic, group string) *tail {
	t := &tail{topic: topic, group: group, offsets: topics.endOffsets(topic, *partitions)}
	t.latencies, t.progress = new(histogram), make(chan struct{}, 1)
	starts := map[int32]kgo.Offset{}
	for partition, offset := range t.offsets {
		starts[int32(partition)] = kgo.NewOffset().At(offset)
		t.sequences = append(t.sequences, make([]uint64, allProducers()))
	}
	options := []kgo.Opt{kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: starts})}
	if group != "" {
		options = topics.joinAtEnd(group, topic)
	}
	if *transactions {
		options = append(options, kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords())
	}
	fetching := newFirstFetch()
	t.client = newClient(append(options, kgo.FetchMaxWait(fetchMaxWait), kgo.WithHooks(fetching))...)
	go t.consume()
	fetching.await(topic)
	return t
}

// A firstFetch observes a client until it has sent a fetch request.
type firstFetch chan struct{}

func newFirstFetch() firstFetch { return make(firstFetch, 1) }

func (f firstFetch) OnBrokerWrite(_ kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, err error) {
	if key == kmsg.Fetch.Int16() && err == nil {
		notify(f)
	}
}

func (f firstFetch) await(topic string) {
	select {
	case <-f:
	case <-time.After(timeout):
		fail("a consumer of %s did not begin to fetch", topic)
	}
}

func notify(channel chan struct{}) {
	select {
	case channel <- struct{}{}:
	default:
	}
}

func (t *tail) consume() {
	for {
		fetches := t.client.PollFetches(context.Background())
		if fetches.IsClientClosed() {
			return
		}
		check(fetches.Err(), "fetch")
		at := now()
		t.mutex.Lock()
		fetches.EachRecord(func(record *kgo.Record) { t.verify(record, at) })
		t.mutex.Unlock()
		notify(t.progress)
		if t.group != "" {
			t.committing.Lock()
			check(t.client.CommitUncommittedOffsets(context.Background()), "commit offsets")
			t.committing.Unlock()
		}
	}
}

func (t *tail) verify(record *kgo.Record, at time.Duration) {
	value, partition := record.Value, record.Partition
	t.offsets[partition] = record.Offset + 1
	if record.Attrs.IsControl() {
		return
	}
	sequences := t.sequences[partition]
	if len(value) != *valueBytes || producerField.read(value) >= uint64(len(sequences)) {
		fail("partition %d, offset %d: this program did not produce the record", partition, record.Offset)
	}
	producer, sequence := producerField.read(value), sequenceField.read(value)
	if sequence != sequences[producer] {
		fail("partition %d, offset %d: expected record %d of producer %d, but received record %d",
			partition, record.Offset, sequences[producer], producer, sequence)
	}
	if !hasBody(value, partition, sequence) || !hasHeaders(record) {
		fail("partition %d, offset %d: the record has changed", partition, record.Offset)
	}
	sequences[producer]++
	t.received++
	due := time.Duration(dueField.read(value)) * time.Microsecond
	t.latencies.add(at - due)
	if *live {
		t.samples = append(t.samples, [2]float64{unixMs(due), round((at - due).Seconds() * 1000)})
	}
}

// await waits until this many more records are verified, and returns their latencies.
func (t *tail) await(records int64) *histogram {
	for {
		t.mutex.Lock()
		received, latencies := t.received, t.latencies
		if received == records {
			t.received, t.latencies = 0, new(histogram)
		}
		t.mutex.Unlock()
		if received == records {
			return latencies
		}
		select {
		case <-t.progress:
		case <-time.After(timeout):
			fail("%d records were acknowledged, but the consumer received %d", records, received)
		}
	}
}

// finish fails if the log holds anything after the verified records, such as a duplicate of the last batch.
func (t *tail) finish(topics *topics) {
	if t.group != "" {
		topics.awaitCommits(t.group, t.topic)
	}
	ends := topics.endOffsets(t.topic, *partitions)
	retry("read "+t.topic+" to its end", func() error {
		t.mutex.Lock()
		defer t.mutex.Unlock()
		if t.received > 0 {
			fail("%s holds %d records more than were acknowledged", t.topic, t.received)
		}
		if !slices.Equal(t.offsets, ends) {
			return fmt.Errorf("its partitions end at %v, but the consumer is at %v", ends, t.offsets)
		}
		return nil
	})
	t.committing.Lock()
	defer t.committing.Unlock()
	t.client.Close()
}

// A histogram counts latencies in microseconds. The bits of a float32 give 128 buckets for each power of two.
type histogram struct {
	buckets [1 << 15]int64
	count   int64
}

func (h *histogram) add(latency time.Duration) {
	h.buckets[math.Float32bits(float32(max(latency.Microseconds(), 1)))>>16]++
	h.count++
}

func (h *histogram) merge(other *histogram) {
	for bucket, count := range other.buckets {
		h.buckets[bucket] += count
	}
	h.count += other.count
}

func (h *histogram) quantileMs(quantile float64) float64 {
	left := int64(math.Ceil(quantile * float64(h.count)))
	bucket := 0
	for ; left > h.buckets[bucket]; bucket++ {
		left -= h.buckets[bucket]
	}
	return float64(math.Float32frombits(uint32(bucket)<<16|1<<15)) / 1000
}
