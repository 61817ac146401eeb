// This program loads a cluster the way applications do: idempotent producers with acks=all send keyed records of 300 bytes
// in batches of at most 16 KiB, and consumers tail the topic and verify every record. A record that is missing,
// duplicated, changed or out of order ends the program with exit code 1.
//
// It prints "running" when the warm-up is over, and then one JSON object for each run. Use -help to list the options.
package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"os"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	brokers       = flag.String("brokers", "127.0.0.1:9092", "bootstrap addresses, separated by commas")
	authority     = flag.String("authority", "", "a PEM file with the CA certificate of the brokers; with it all clients use TLS")
	topicName     = flag.String("topic", "", "an existing topic; by default the program creates one and deletes it at the end")
	partitions    = flag.Int("partitions", 12, "partitions of the topic")
	replicas      = flag.Int("replicas", 1, "replicas of a topic that the program creates")
	codecName     = flag.String("codec", "none", "none, lz4, snappy, zstd or gzip")
	producerCount = flag.Int("producers", 1, "producers, each with its own connection")
	consumerCount = flag.Int("consumers", 1, "consumers, each of which reads all records")
	hasHeader     = flag.Bool("header", false, "each record has one header")
	waits         = flag.Bool("wait", false, "each producer waits for the acknowledgement of each record, and does not linger")
	rate          = flag.Float64("rate", 0, "records per second that all producers offer together; 0 is as fast as possible")
	idleCount     = flag.Int("idle", 0, "idle consumers, which long-poll an empty topic on their own connections")
	warmSeconds   = flag.Float64("warm", 1, "seconds of load before the first run")
	runSeconds    = flag.Float64("seconds", 4, "length of a run")
	runs          = flag.Int("runs", 1, "number of runs")
	pids          = flag.String("pids", "", "process ids of the brokers, separated by commas, to report their CPU time")
	printsValues  = flag.Bool("print-values", false, "only print sample values, one per line, for other load programs")
)

// A result covers one run, from its first record until every consumer has verified its last one.
type result struct {
	Records          int64   `json:"records"`
	Seconds          float64 `json:"seconds"`
	RecordsPerSecond float64 `json:"recordsPerSecond"`
	// The latencies are end to end: from the moment a record was due until the consumer received it.
	P50Ms float64 `json:"p50Ms"`
	P99Ms float64 `json:"p99Ms"`
	// The CPU times are in microseconds per record.
	BrokerCpuUs          float64 `json:"brokerCpuUs,omitempty"`
	ClientCpuUs          float64 `json:"clientCpuUs"`
	IdleFetchesPerSecond float64 `json:"idleFetchesPerSecond,omitempty"`
}

func main() {
	flag.Parse()
	if flag.NArg() > 0 || *partitions < 1 || *producerCount < 1 || *consumerCount < 1 || *runSeconds <= 0 || *rate < 0 {
		fail("expected only options, with -partitions, -producers, -consumers and -seconds above 0 and -rate at least 0; see -help")
	}
	if *printsValues {
		fmt.Printf("%s\n", bytes.Join(templates, []byte("\n")))
		return
	}
	// The untouched ballast makes garbage collections rare, which leaves more CPU time to the brokers.
	ballast := make([]byte, 64<<20)
	defer runtime.KeepAlive(ballast)
	codec := codecNamed(*codecName)
	brokerCPU(*pids) // rejects a wrong process id before a topic exists

	topics := newTopics()
	defer topics.deleteCreated()
	topic := *topicName
	if topic == "" {
		topic = topics.create("everyday", *partitions)
	}
	tails := make([]*tail, *consumerCount)
	for index := range tails {
		tails[index] = startTail(topic, topics.endOffsets(topic, *partitions), *producerCount)
	}
	idle := startIdleConsumers(topics, *idleCount)
	defer idle.close()
	producers := newProducers(topic, codec)

	measure(producers, tails, idle, *warmSeconds)
	fmt.Println("running")
	for range *runs {
		check(json.NewEncoder(os.Stdout).Encode(measure(producers, tails, idle, *runSeconds)), "print the result")
	}
	for _, tail := range tails {
		tail.finish(topics.endOffsets(topic, *partitions))
	}
}

func measure(producers []*producer, tails []*tail, idle *idleConsumers, seconds float64) result {
	brokerBefore, clientBefore, fetchesBefore := brokerCPU(*pids), processCPU(os.Getpid()), idle.fetches.Load()
	begin := now()
	records := produceAll(producers, time.Duration(seconds*float64(time.Second)))
	latencies := new(histogram)
	for _, tail := range tails {
		latencies.merge(tail.await(records))
	}
	elapsed := (now() - begin).Seconds()
	perRecord := func(cpu time.Duration) float64 { return round(cpu.Seconds() * 1e6 / float64(records)) }
	return result{
		BrokerCpuUs:          perRecord(brokerCPU(*pids) - brokerBefore),
		ClientCpuUs:          perRecord(processCPU(os.Getpid()) - clientBefore),
		Records:              records,
		Seconds:              round(elapsed),
		RecordsPerSecond:     math.Round(float64(records) / elapsed),
		P50Ms:                round(latencies.quantileMs(0.5)),
		P99Ms:                round(latencies.quantileMs(0.99)),
		IdleFetchesPerSecond: math.Round(float64(idle.fetches.Load()-fetchesBefore) / elapsed),
	}
}

func newClient(options ...kgo.Opt) *kgo.Client {
	common := []kgo.Opt{
		kgo.SeedBrokers(strings.Split(*brokers, ",")...),
		kgo.DisableClientMetrics(),
		kgo.MetadataMinAge(100 * time.Millisecond),
	}
	if *authority != "" {
		common = append(common, kgo.DialTLSConfig(&tls.Config{RootCAs: trusted()}))
	}
	client, err := kgo.NewClient(append(common, options...)...)
	check(err, "create a client")
	return client
}

var trusted = sync.OnceValue(func() *x509.CertPool {
	pem, err := os.ReadFile(*authority)
	check(err, "read -authority")
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(pem) {
		fail("%s contains no certificate", *authority)
	}
	return pool
})

func round(value float64) float64 { return math.Round(value*1000) / 1000 }

func check(err error, action string) {
	if err != nil {
		fail("cannot %s: %v", action, err)
	}
}

func fail(format string, values ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", values...)
	os.Exit(1)
}
