package main

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const idlePartitions = 12

// Each idle consumer is a client of its own that long-polls one partition of an empty topic.
type idleConsumers struct {
	clients []*kgo.Client
	// The number of fetch responses, which shows that the consumers keep polling.
	fetches atomic.Int64
}

// A fetchCounter observes the requests of one idle consumer.
type fetchCounter struct {
	fetches *atomic.Int64
	polling func()
}

func (c *fetchCounter) OnBrokerE2E(_ kgo.BrokerMetadata, key int16, request kgo.BrokerE2E) {
	if key == kmsg.Fetch.Int16() && request.Err() == nil {
		c.fetches.Add(1)
		c.polling()
	}
}

// startIdleConsumers returns when each consumer has received a fetch response.
func startIdleConsumers(topics *topics, count int) *idleConsumers {
	idle := &idleConsumers{}
	if count == 0 {
		return idle
	}
	topic := topics.create("idle", idlePartitions)
	topics.endOffsets(topic, idlePartitions)
	var starting sync.WaitGroup
	starting.Add(count)
	watchdog := time.AfterFunc(timeout, func() { fail("the idle consumers did not all receive a fetch response") })
	defer watchdog.Stop()
	begin := now()
	for index := range count {
		// The starts are spread over one polling interval, as those of independent applications would be.
		time.Sleep(begin + fetchMaxWait*time.Duration(index)/time.Duration(count) - now())
		start := map[int32]kgo.Offset{int32(index % idlePartitions): kgo.NewOffset().At(0)}
		idle.clients = append(idle.clients, newClient(
			kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: start}),
			kgo.FetchMaxWait(fetchMaxWait),
			kgo.WithHooks(&fetchCounter{&idle.fetches, sync.OnceFunc(starting.Done)}),
		))
	}
	starting.Wait()
	return idle
}

// close also ends the fetch sessions, which would otherwise fill the broker's session cache for later runs.
func (idle *idleConsumers) close() {
	var closing sync.WaitGroup
	for _, client := range idle.clients {
		closing.Go(client.Close)
	}
	closing.Wait()
}
