package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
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

// named returns the topics of -topic, or creates as many as the services need.
func (t *topics) named() (names []string) {
	count := *serviceCount
	if *transactions {
		count *= 2
	}
	if *topicNames == "" {
		for range count {
			names = append(names, t.create("everyday", *partitions))
		}
	} else if names = strings.Split(*topicNames, ","); len(names) != count {
		fail("-topic names %d topics, but the services need %d", len(names), count)
	}
	return names
}

// endOffsets waits until the topic has this many partitions with a leader, and returns the end offset of each.
func (t *topics) endOffsets(topic string, partitions int) []int64 {
	offsets := make([]int64, partitions)
	retry("list the end offsets of "+topic, func() error {
		listed, err := t.admin.ListEndOffsets(context.Background(), topic)
		if err = cmp.Or(err, listed.Error()); err != nil {
			return err
		}
		if len(listed[topic]) != partitions {
			fail("the topic %s has %d partitions, but -partitions is %d", topic, len(listed[topic]), partitions)
		}
		listed.Each(func(end kadm.ListedOffset) { offsets[end.Partition] = end.Offset })
		return nil
	})
	return offsets
}

// joinAtEnd commits the end offsets of the topic for an empty group, and returns the options of its only member.
func (t *topics) joinAtEnd(group, topic string) []kgo.Opt {
	var ends kadm.Offsets
	for partition, end := range t.endOffsets(topic, *partitions) {
		ends.AddOffset(topic, int32(partition), end, -1)
	}
	retry("set the offsets of "+group, func() error { return t.admin.CommitAllOffsets(context.Background(), group, ends) })
	return []kgo.Opt{kgo.ConsumerGroup(group), kgo.ConsumeTopics(topic), kgo.DisableAutoCommit()}
}

// awaitCommits waits until the group has committed the end offset of each partition.
func (t *topics) awaitCommits(group, topic string) {
	ends := t.endOffsets(topic, *partitions)
	retry("confirm the commits of "+group, func() error {
		commits, err := t.admin.FetchOffsets(context.Background(), group)
		for partition, end := range ends {
			if commit, _ := commits.Lookup(topic, int32(partition)); err == nil && commit.At != end {
				err = fmt.Errorf("partition %d ends at offset %d, but the commit is %d", partition, end, commit.At)
			}
		}
		return err
	})
}

// retry repeats an attempt until it succeeds, and ends the program after the timeout.
func retry(action string, attempt func() error) {
	for deadline := now() + timeout; ; time.Sleep(50 * time.Millisecond) {
		err := attempt()
		if err == nil {
			return
		}
		if now() > deadline {
			check(err, action)
		}
	}
}

func (t *topics) deleteCreated() {
	for _, name := range t.created {
		_, err := t.admin.DeleteTopic(context.Background(), name)
		check(err, "delete the topic "+name)
	}
}
