// Implements the line protocol of adapter-session.ts: one call per line, and one response line for each.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// encoding/json encodes byte slices as base64.
type record struct {
	Partition int32    `json:"partition"`
	Offset    int64    `json:"offset"`
	Timestamp *int64   `json:"timestamp"`
	Key       []byte   `json:"key"`
	Value     []byte   `json:"value"`
	Headers   [][2]any `json:"headers"`
}

type session struct {
	seeds   []string
	admin   *kadm.Client
	pouring *kgo.Client
	// The numbers of the records whose delivery failed.
	failed []int
}

var codecs = map[string]kgo.CompressionCodec{
	"none":   kgo.NoCompression(),
	"gzip":   kgo.GzipCompression(),
	"snappy": kgo.SnappyCompression(),
	"lz4":    kgo.Lz4Compression(),
	"zstd":   kgo.ZstdCompression(),
}

func main() {
	if len(os.Args) > 2 && os.Args[2] == "copy" {
		copyForever(os.Args[3], os.Args[4], os.Args[5], os.Args[6])
	}
	s := &session{seeds: strings.Split(os.Args[1], ",")}
	client, err := kgo.NewClient(kgo.SeedBrokers(s.seeds...))
	if err != nil {
		panic(err)
	}
	s.admin = kadm.NewClient(client)
	calls := bufio.NewReader(os.Stdin)
	responses := json.NewEncoder(os.Stdout)
	for {
		line, err := calls.ReadBytes('\n')
		if err != nil {
			return
		}
		var call []json.RawMessage
		if err := json.Unmarshal(line, &call); err != nil {
			panic(err)
		}
		response := map[string]any{}
		if result, err := s.handle(call); err != nil {
			response["error"] = err.Error()
		} else {
			response["result"] = result
		}
		if err := responses.Encode(response); err != nil {
			panic(err)
		}
	}
}

func (s *session) handle(call []json.RawMessage) (any, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Second)
	defer cancel()
	name := read[string](call, 0)
	topic := ""
	if len(call) > 1 {
		topic = read[string](call, 1)
	}
	switch name {
	case "createTopic":
		configs := map[string]*string{}
		for name, value := range read[map[string]string](call, 3) {
			configs[name] = &value
		}
		_, err := s.admin.CreateTopic(ctx, read[int32](call, 2), 3, configs, topic)
		return nil, err
	case "deleteTopic":
		_, err := s.admin.DeleteTopic(ctx, topic)
		return nil, err
	case "addPartitions":
		changed, err := s.admin.UpdatePartitions(ctx, read[int](call, 2), topic)
		return nil, first(err, changed.Error())
	case "alterConfig":
		value := read[string](call, 3)
		change := kadm.AlterConfig{Op: kadm.SetConfig, Name: read[string](call, 2), Value: &value}
		changed, err := s.admin.AlterTopicConfigs(ctx, []kadm.AlterConfig{change}, topic)
		if err != nil {
			return nil, err
		}
		return nil, changed[0].Err
	case "describeConfig":
		found, err := s.admin.DescribeTopicConfigs(ctx, topic)
		if err != nil {
			return nil, err
		}
		for _, config := range found[0].Configs {
			if config.Key == read[string](call, 2) {
				return config.Value, nil
			}
		}
		return nil, fmt.Errorf("%v is not among %d settings", read[string](call, 2), len(found[0].Configs))
	case "topics":
		found, err := s.admin.ListTopics(ctx)
		return found.Names(), err
	case "leaders":
		found, err := s.admin.ListTopics(ctx, topic)
		leaders := []int32{}
		for _, partition := range found[topic].Partitions.Sorted() {
			leaders = append(leaders, partition.Leader)
		}
		return leaders, err
	case "offsetAt":
		found, err := s.admin.ListOffsetsAfterMilli(ctx, read[int64](call, 3), topic)
		offset, _ := found.Lookup(topic, read[int32](call, 2))
		return offset.Offset, first(err, offset.Err)
	case "produce":
		return nil, s.produce(ctx, topic, read[string](call, 2), read[[]record](call, 3))
	case "pour":
		return s.pour(ctx, topic, read[int](call, 2), read[int](call, 3), read[int](call, 4))
	case "endPour":
		s.pouring.Close()
		return map[string]any{"failed": len(s.failed), "retries": nil}, nil
	case "readInGroup":
		return s.readInGroup(ctx, topic, read[string](call, 2), read[int](call, 3))
	case "consume":
		return s.consume(ctx, topic, read[int32](call, 2), read[int](call, 3))
	}
	return nil, fmt.Errorf("no such call: %s", name)
}

func (s *session) pour(ctx context.Context, topic string, from, count, deliveryMs int) ([]int, error) {
	if s.pouring == nil {
		options := []kgo.Opt{kgo.SeedBrokers(s.seeds...), kgo.RecordPartitioner(kgo.ManualPartitioner())}
		if deliveryMs > 0 {
			options = append(options, kgo.RecordDeliveryTimeout(time.Duration(deliveryMs)*time.Millisecond))
		}
		client, err := kgo.NewClient(options...)
		if err != nil {
			return nil, err
		}
		s.pouring = client
	}
	before := len(s.failed)
	var lock sync.Mutex
	for number := from; number < from+count; number++ {
		one := &kgo.Record{Topic: topic, Partition: int32(number % 3), Value: fmt.Append(nil, number)}
		s.pouring.Produce(ctx, one, func(_ *kgo.Record, err error) {
			if err != nil {
				lock.Lock()
				s.failed = append(s.failed, number)
				lock.Unlock()
			}
		})
	}
	err := s.pouring.Flush(ctx)
	return append([]int{}, s.failed[before:]...), err
}

func (s *session) produce(ctx context.Context, topic, codec string, records []record) error {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(s.seeds...), kgo.ProducerBatchCompression(codecs[codec]),
		kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.AllowAutoTopicCreation())
	if err != nil {
		return err
	}
	defer client.Close()
	sent := make([]*kgo.Record, len(records))
	for i, one := range records {
		sent[i] = &kgo.Record{Topic: topic, Partition: one.Partition, Key: one.Key, Value: one.Value}
		if one.Timestamp != nil {
			sent[i].Timestamp = time.UnixMilli(*one.Timestamp)
		}
		for _, header := range one.Headers {
			sent[i].Headers = append(sent[i].Headers, toHeader(header))
		}
	}
	return client.ProduceSync(ctx, sent...).FirstErr()
}

func (s *session) consume(ctx context.Context, topic string, partition int32, count int) ([]record, error) {
	from := map[string]map[int32]kgo.Offset{topic: {partition: kgo.NewOffset().AtStart()}}
	client, err := kgo.NewClient(kgo.SeedBrokers(s.seeds...), kgo.ConsumePartitions(from))
	if err != nil {
		return nil, err
	}
	defer client.Close()
	records := []record{}
	for len(records) < count {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, fmt.Errorf("%d of %d records, then %w", len(records), count, err)
		}
		fetches.EachRecord(func(one *kgo.Record) {
			headers := [][2]any{}
			for _, header := range one.Headers {
				headers = append(headers, [2]any{header.Key, header.Value})
			}
			timestamp := one.Timestamp.UnixMilli()
			records = append(records, record{one.Partition, one.Offset, &timestamp, one.Key, one.Value, headers})
		})
	}
	return records, nil
}

func (s *session) readInGroup(ctx context.Context, topic, group string, count int) ([]map[string]int64, error) {
	client, err := kgo.NewClient(kgo.SeedBrokers(s.seeds...), kgo.ConsumerGroup(group), kgo.ConsumeTopics(topic))
	if err != nil {
		return nil, err
	}
	defer client.Close()
	positions := []map[string]int64{}
	for len(positions) < count {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, fmt.Errorf("%d of %d records, then %w", len(positions), count, err)
		}
		fetches.EachRecord(func(one *kgo.Record) {
			positions = append(positions, map[string]int64{"partition": int64(one.Partition), "offset": one.Offset})
		})
	}
	return positions, client.CommitUncommittedOffsets(ctx)
}

func toHeader(header [2]any) kgo.RecordHeader {
	value, isText := header[1].(string)
	if !isText {
		return kgo.RecordHeader{Key: header[0].(string)}
	}
	var bytes []byte
	if err := json.Unmarshal([]byte(`"`+value+`"`), &bytes); err != nil {
		panic(err)
	}
	return kgo.RecordHeader{Key: header[0].(string), Value: bytes}
}

func read[T any](call []json.RawMessage, index int) (value T) {
	if err := json.Unmarshal(call[index], &value); err != nil {
		panic(err)
	}
	return value
}

func first(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}
