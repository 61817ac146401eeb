// A share consumer that follows the rules in share-workers.ts. Arguments: bootstrap, group, topic.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Args[1], ",")...),
		kgo.ShareGroup(os.Args[2]),
		kgo.ConsumeTopics(os.Args[3]),
		kgo.ShareMaxRecords(40),
		kgo.ShareMaxRecordsStrict(),
	)
	if err != nil {
		log.Fatal(err)
	}
	for {
		fetches := client.PollFetches(context.Background())
		fetches.EachError(func(topic string, partition int32, err error) { log.Println(topic, partition, err) })
		fetches.EachRecord(func(record *kgo.Record) {
			number, _ := strconv.Atoi(string(record.Value))
			if number%100 == 11 {
				record.Ack(kgo.AckRenew)
				client.FlushAcks(context.Background())
			}
			fmt.Println(number, record.DeliveryCount())
			if number < 0 {
				select {}
			}
			record.Ack(statusOf(number, record.DeliveryCount()))
		})
	}
}

func statusOf(number int, count int32) kgo.AckStatus {
	switch {
	case number%100 == 7:
		return kgo.AckReject
	case number%100 == 3 && count == 1:
		return kgo.AckRelease
	}
	return kgo.AckAccept
}
