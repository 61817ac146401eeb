package main

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// A backlog is a topic whose records follow from their partition and offset, so that one process can write them and
// another can verify them. With -keys, one more record follows them. Its timestamp is later by this much, which rolls
// the segment of a topic with a shorter segment.ms, so that exactly -records records can be compacted.
const rollAfter = 40 * time.Minute

// backlogKey appends the key of the record at this offset. Without -keys it is unique in its partition.
func backlogKey(key []byte, offset int64) []byte {
	key = append(key, "user-00000000"...)
	field{len(key) - 8, len(key)}.write(key, keyNumber(offset))
	return key
}

func keyNumber(offset int64) uint64 {
	if *backlogKeys == 0 {
		return uint64(offset)
	}
	var random rand.PCG
	random.Seed(uint64(offset), 4)
	return random.Uint64() % uint64(*backlogKeys)
}

func writeBacklog(topics *topics) {
	topics.endOffsets(*topicNames, *partitions)
	// The long linger fills every batch, so that both systems store the same batches.
	client := newClient(append(producerOptions(*topicNames), kgo.ProducerLinger(time.Second))...)
	defer client.Close()
	send := func(number int64, timestamp time.Time) {
		partition, offset := int32(number%int64(*partitions)), number/int64(*partitions)
		record := spareRecords.Get().(*kgo.Record)
		*record = kgo.Record{Key: backlogKey(record.Key[:0], offset), Value: record.Value, Partition: partition, Timestamp: timestamp}
		fillValue(record.Value, 0, partition, uint64(offset), 0)
		client.Produce(context.Background(), record, acknowledged)
	}
	for number := range *backlogRecords {
		send(number, started)
	}
	check(client.Flush(context.Background()), "flush the backlog")
	if *backlogKeys > 0 {
		send(*backlogRecords, started.Add(rollAfter))
		check(client.Flush(context.Background()), "roll the segment")
	}
}

// survivors returns the offsets that compaction must keep: the last of each key, and the record that rolled the segment.
func survivors() (offsets []int64) {
	last := make([]int64, *backlogKeys)
	for offset := range *backlogRecords {
		last[keyNumber(offset)] = offset
	}
	for offset := range *backlogRecords {
		if last[keyNumber(offset)] == offset {
			offsets = append(offsets, offset)
		}
	}
	return append(offsets, *backlogRecords)
}

// readBacklog fails unless the topic holds exactly the backlog, or with -keys exactly its survivors.
func readBacklog(topics *topics) result {
	total, expectedOffset := *backlogRecords, func(received int64) int64 { return received }
	written := total
	if *backlogKeys > 0 {
		offsets := survivors()
		total, written = int64(len(offsets)), written+1
		expectedOffset = func(received int64) int64 { return offsets[received] }
	}
	starts := map[int32]kgo.Offset{}
	for partition, end := range topics.endOffsets(*topicNames, *partitions) {
		starts[int32(partition)] = kgo.NewOffset().At(0)
		written -= end
	}
	if written != 0 {
		fail("the end offsets of %s differ from the backlog by %d records", *topicNames, -written)
	}
	received := make([]int64, *partitions)
	key, value := []byte{}, make([]byte, *valueBytes)
	verify := func(record *kgo.Record) {
		offset := expectedOffset(received[record.Partition])
		if record.Offset != offset {
			fail("partition %d: expected offset %d, but received offset %d", record.Partition, offset, record.Offset)
		}
		key = backlogKey(key[:0], offset)
		fillValue(value, 0, record.Partition, uint64(offset), 0)
		if !bytes.Equal(record.Key, key) || !bytes.Equal(record.Value, value) {
			fail("partition %d, offset %d: the record has changed", record.Partition, offset)
		}
		received[record.Partition]++
	}

	fmt.Println("running")
	brokerBefore, clientBefore, begin := brokerCPU(*pids), processCPU(os.Getpid()), now()
	client := newClient(kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{*topicNames: starts}), kgo.FetchMaxWait(fetchMaxWait))
	defer client.Close()
	for left := total; left > 0; {
		waiting, cancel := context.WithTimeout(context.Background(), timeout)
		fetches := client.PollFetches(waiting)
		cancel()
		check(fetches.Err(), "fetch the backlog")
		fetches.EachRecord(verify)
		left -= int64(fetches.NumRecords())
	}
	return resultOf(total, begin, brokerBefore, clientBefore)
}
