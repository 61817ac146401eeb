package main

import (
	"context"
	"fmt"
	"sync"

	"github.com/twmb/franz-go/pkg/kgo"
)

// A service is one topic with its producers and consumers. With -transactions, a loop copies the records to a second
// topic, and the consumers read that one.
type service struct {
	input, output string
	producers     []*producer
	loop          *transactionalLoop
	tails         []*tail
}

// startServices returns when all consumers are fetching.
func startServices(topics *topics) []*service {
	names := topics.named()
	services := make([]*service, *serviceCount)
	var starting sync.WaitGroup
	for index := range services {
		// Without transactions there is one topic for each service, so both names are the same.
		s := &service{input: names[index], output: names[len(names)-len(services)+index]}
		services[index] = s
		starting.Go(func() { s.start(topics, index) })
	}
	starting.Wait()
	return services
}

func (s *service) start(topics *topics, index int) {
	if *transactions {
		s.loop = startLoop(topics, s.input, s.output)
	}
	for number := range *consumerCount {
		group := ""
		if *commits {
			group = fmt.Sprintf("%s-reader-%d", s.output, number)
		}
		s.tails = append(s.tails, startTail(topics, s.output, group))
	}
	for number := range *producerCount {
		s.producers = append(s.producers, newProducer(index**producerCount+number, s.input))
	}
}

// finish stops the consumers, and fails unless they have read and committed all that the topics hold.
func (s *service) finish(topics *topics) {
	if s.loop != nil {
		s.loop.finish(topics)
	}
	for _, tail := range s.tails {
		tail.finish(topics)
	}
}

// A transactionalLoop copies records to the same partition of another topic, in one transaction for each poll.
type transactionalLoop struct {
	input, group string
	session      *kgo.GroupTransactSession
	// Held during a transaction, so that closing the client does not interrupt one.
	transacting sync.Mutex
}

func startLoop(topics *topics, input, output string) *transactionalLoop {
	loop := &transactionalLoop{input: input, group: input + "-loop"}
	fetching := newFirstFetch()
	options := append(producerOptions(output), topics.joinAtEnd(loop.group, input)...)
	options = append(options, kgo.TransactionalID(loop.group), kgo.FetchMaxWait(fetchMaxWait), kgo.WithHooks(fetching))
	session, err := kgo.NewGroupTransactSession(append(commonOptions(), options...)...)
	check(err, "create a transactional client")
	loop.session = session
	go loop.copy()
	fetching.await(input)
	return loop
}

func (l *transactionalLoop) copy() {
	background := context.Background()
	for {
		fetches := l.session.PollFetches(background)
		if fetches.IsClientClosed() {
			return
		}
		check(fetches.Err(), "fetch in a transactional loop")
		l.transacting.Lock()
		check(l.session.Begin(), "begin a transaction")
		fetches.EachRecord(func(record *kgo.Record) {
			copied := &kgo.Record{Key: record.Key, Value: record.Value, Headers: record.Headers, Partition: record.Partition}
			l.session.Produce(background, copied, func(_ *kgo.Record, err error) { check(err, "produce in a transaction") })
		})
		// After an abort the session polls the same records again.
		_, err := l.session.End(background, kgo.TryCommit)
		check(err, "commit a transaction")
		l.transacting.Unlock()
	}
}

func (l *transactionalLoop) finish(topics *topics) {
	topics.awaitCommits(l.group, l.input)
	l.transacting.Lock()
	defer l.transacting.Unlock()
	l.session.Close()
}
