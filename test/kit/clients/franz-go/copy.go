package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"math/rand"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// Copies records in transactions and aborts some of them; see copiers/copier.ts.
func copyForever(bootstrap, name, source, target string) {
	for {
		if err := copySession(bootstrap, name, source, target); err != nil {
			fmt.Fprintln(os.Stderr, "retrying after:", err)
		}
	}
}

// Returns no options for an unsecured cluster; see secured.ts.
func security() []kgo.Opt {
	directory := os.Getenv("CONFORMANCE_SECURED")
	if directory == "" {
		return nil
	}
	authority, _ := os.ReadFile(directory + "/security/ca.pem")
	password, _ := os.ReadFile(directory + "/security/admin.password")
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(authority)
	login := scram.Auth{User: "admin", Pass: string(password)}.AsSha512Mechanism()
	return []kgo.Opt{kgo.DialTLSConfig(&tls.Config{RootCAs: roots}), kgo.SASL(login)}
}

func copySession(bootstrap, name, source, target string) error {
	session, err := kgo.NewGroupTransactSession(append(security(),
		kgo.SeedBrokers(strings.Split(bootstrap, ",")...),
		kgo.TransactionalID(name), kgo.TransactionTimeout(30*time.Second),
		kgo.ConsumerGroup(name), kgo.ConsumeTopics(source), kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.RequireStableFetchOffsets(),
		kgo.SessionTimeout(6*time.Second), kgo.HeartbeatInterval(time.Second),
		kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.DefaultProduceTopic(target))...)
	if err != nil {
		return err
	}
	defer session.Close()
	ctx := context.Background()
	for {
		fetches := session.PollRecords(ctx, 50)
		if errs := fetches.Errors(); len(errs) > 0 {
			return errs[0].Err
		}
		if err := session.Begin(); err != nil {
			return err
		}
		var failed kgo.FirstErrPromise
		fetches.EachRecord(func(record *kgo.Record) {
			copied := &kgo.Record{Partition: record.Partition, Key: record.Key, Value: record.Value}
			session.Produce(ctx, copied, failed.Promise())
		})
		commits := failed.Err() == nil && rand.Float32() >= 0.1
		if _, err := session.End(ctx, kgo.TransactionEndTry(commits)); err != nil && !errors.Is(err, context.Canceled) {
			return err
		}
	}
}
