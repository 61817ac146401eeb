package main

import (
	"context"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
)

// topics creates topics, and remembers them for deletion.
type topics struct {
	admin   *kadm.Client
	created []string
}

func newTopics() *topics {
	admin := kadm.NewClient(newClient())
	admin.SetTimeoutMillis(int32(timeout.Milliseconds()))
	return &topics{admin: admin}
}

func (t *topics) create(prefix string, partitions int) string {
	name := fmt.Sprintf("%s-%d", prefix, time.Now().UnixMicro())
	_, err := t.admin.CreateTopic(context.Background(), int32(partitions), int16(*replicas), nil, name)
	check(err, "create the topic "+name)
	t.created = append(t.created, name)
	return name
}

// endOffsets waits until the topic has this many partitions with a leader, and returns the end offset of each.
func (t *topics) endOffsets(topic string, partitions int) []int64 {
	for deadline := now() + timeout; ; time.Sleep(50 * time.Millisecond) {
		listed, err := t.admin.ListEndOffsets(context.Background(), topic)
		if err == nil {
			err = listed.Error()
		}
		if err == nil && len(listed[topic]) != partitions {
			fail("the topic %s has %d partitions, but -partitions is %d", topic, len(listed[topic]), partitions)
		}
		if err == nil {
			offsets := make([]int64, partitions)
			listed.Each(func(end kadm.ListedOffset) { offsets[end.Partition] = end.Offset })
			return offsets
		}
		if now() > deadline {
			check(err, "list the end offsets of "+topic)
		}
	}
}

func (t *topics) deleteCreated() {
	for _, name := range t.created {
		_, err := t.admin.DeleteTopic(context.Background(), name)
		check(err, "delete the topic "+name)
	}
}
