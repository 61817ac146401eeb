// This program loads a cluster the way applications do: idempotent producers with acks=all send keyed records of 300 bytes
// in batches of at most 16 KiB, and consumers tail the topic and verify every record. A record that is missing,
// duplicated, changed or out of order ends the program with exit code 1.
//
// With -backlog it instead writes a topic, or reads that topic from its start.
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
	"io"
	"math"
	"os"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	brokers        = flag.String("brokers", "127.0.0.1:9092", "bootstrap addresses, separated by commas")
	authority      = flag.String("authority", "", "a PEM file with the CA certificate of the brokers; with it all clients use TLS")
	topicNames     = flag.String("topic", "", "existing topics, separated by commas: one for each service, and with -transactions then their outputs; by default the program creates them and deletes them at the end")
	serviceCount   = flag.Int("services", 1, "services, each with its own topic, producers and consumers")
	partitions     = flag.Int("partitions", 12, "partitions of each topic")
	replicas       = flag.Int("replicas", 1, "replicas of a topic that the program creates")
	codecName      = flag.String("codec", "none", "none, lz4, snappy, zstd or gzip")
	batchBytes     = flag.Int("batch", 16<<10, "the largest batch in bytes, before compression")
	producerCount  = flag.Int("producers", 1, "producers of each service, each with its own connection")
	consumerCount  = flag.Int("consumers", 1, "consumers of each service, each of which reads all its records")
	commits        = flag.Bool("commit", false, "each consumer is a group of its own, which commits after every poll")
	transactions   = flag.Bool("transactions", false, "each service copies its records to a second topic, in one transaction for each poll")
	shortLived     = flag.Bool("short-lived", false, "each producer creates a client for each record, waits for the acknowledgement, and closes it")
	hasHeader      = flag.Bool("header", false, "each record has one header")
	waits          = flag.Bool("wait", false, "each producer waits for the acknowledgement of each record, and does not linger")
	rate           = flag.Float64("rate", 0, "records per second that all producers offer together; 0 is as fast as possible")
	idleCount      = flag.Int("idle", 0, "idle consumers, which long-poll an empty topic on their own connections")
	warmSeconds    = flag.Float64("warm", 1, "seconds of load before the first run")
	runSeconds     = flag.Float64("seconds", 4, "length of a run")
	runs           = flag.Int("runs", 1, "number of runs")
	pids           = flag.String("pids", "", "process ids of the brokers, separated by commas, to report their CPU time")
	valueBytes     = flag.Int("value", 300, "the size of each value in bytes")
	live           = flag.Bool("live", false, "producers do not linger, the run ends when the standard input is closed, and its result lists the latency of each record")
	backlog        = flag.String("backlog", "", "write or read: instead of the load, write -records records to the empty -topic, or read and verify them")
	backlogRecords = flag.Int64("records", 0, "records of the backlog")
	backlogKeys    = flag.Int("keys", 0, "distinct keys of a backlog in one partition; reading it then requires that it has been compacted")
	printsValues   = flag.Bool("print-values", false, "only print sample values, one per line, for other load programs")
)

// A result covers one run, from its first record until every consumer has verified its last one.
type result struct {
	BeginUnixMs      float64 `json:"beginUnixMs"`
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
	// Each sample is the Unix time at which a record was due, and its latency, both in milliseconds.
	Samples [][2]float64 `json:"samples,omitempty"`
}

func main() {
	flag.Parse()
	if flag.NArg() > 0 || min(*partitions, *serviceCount, *producerCount, *consumerCount) < 1 || *runSeconds <= 0 || *rate < 0 {
		fail("expected only options, with -partitions, -services, -producers, -consumers and -seconds above 0 and -rate at least 0; see -help")
	}
	if *valueBytes < len(header)+2 {
		fail("-value must be at least %d", len(header)+2)
	}
	templates = newTemplates()
	if *printsValues {
		fmt.Printf("%s\n", bytes.Join(templates, []byte("\n")))
		return
	}
	// The untouched ballast makes garbage collections rare, which leaves more CPU time to the brokers.
	ballast := make([]byte, 64<<20)
	defer runtime.KeepAlive(ballast)
	// These reject a wrong codec or process id before a topic exists.
	codecNamed(*codecName)
	brokerCPU(*pids)

	topics := newTopics()
	defer topics.deleteCreated()
	if *backlog != "" {
		runBacklog(topics)
		return
	}
	services := startServices(topics)
	idle := startIdleConsumers(topics, *idleCount)
	defer idle.close()

	measure(services, idle, *warmSeconds)
	fmt.Println("running")
	if *live {
		go func() {
			_, _ = io.Copy(io.Discard, os.Stdin)
			inputClosed.Store(true)
		}()
	}
	for range *runs {
		printResult(measure(services, idle, *runSeconds))
	}
	var finishing sync.WaitGroup
	for _, service := range services {
		finishing.Go(func() { service.finish(topics) })
	}
	finishing.Wait()
}

func runBacklog(topics *topics) {
	if *topicNames == "" || *backlogRecords < 1 || *backlogKeys < 0 || (*backlogKeys > 0 && *partitions > 1) {
		fail("-backlog needs -topic and -records above 0, and -keys needs -partitions 1")
	}
	switch *backlog {
	case "write":
		writeBacklog(topics)
	case "read":
		printResult(readBacklog(topics))
	default:
		fail("-backlog must be write or read, not %q", *backlog)
	}
}

func printResult(run result) { check(json.NewEncoder(os.Stdout).Encode(run), "print the result") }

func measure(services []*service, idle *idleConsumers, seconds float64) result {
	brokerBefore, clientBefore, fetchesBefore := brokerCPU(*pids), processCPU(os.Getpid()), idle.fetches.Load()
	begin := now()
	sent := produceAll(services, time.Duration(seconds*float64(time.Second)))
	records, latencies := int64(0), new(histogram)
	var samples [][2]float64
	for index, service := range services {
		count := sent[index].Load()
		records += count
		for _, tail := range service.tails {
			latencies.merge(tail.await(count))
			samples = append(samples, tail.samples...)
		}
	}
	run := resultOf(records, begin, brokerBefore, clientBefore)
	run.P50Ms, run.P99Ms = round(latencies.quantileMs(0.5)), round(latencies.quantileMs(0.99))
	run.IdleFetchesPerSecond = math.Round(float64(idle.fetches.Load()-fetchesBefore) / (now() - begin).Seconds())
	run.Samples = samples
	return run
}

// resultOf returns the rate and the CPU times of a run that ends now.
func resultOf(records int64, begin, brokerBefore, clientBefore time.Duration) result {
	elapsed := (now() - begin).Seconds()
	perRecord := func(cpu time.Duration) float64 { return round(cpu.Seconds() * 1e6 / float64(records)) }
	return result{
		BrokerCpuUs:      perRecord(brokerCPU(*pids) - brokerBefore),
		ClientCpuUs:      perRecord(processCPU(os.Getpid()) - clientBefore),
		Records:          records,
		Seconds:          round(elapsed),
		RecordsPerSecond: math.Round(float64(records) / elapsed),
		BeginUnixMs:      unixMs(begin),
	}
}

func newClient(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append(commonOptions(), options...)...)
	check(err, "create a client")
	return client
}

func commonOptions() []kgo.Opt {
	common := []kgo.Opt{
		kgo.SeedBrokers(strings.Split(*brokers, ",")...),
		kgo.DisableClientMetrics(),
		kgo.MetadataMinAge(100 * time.Millisecond),
	}
	if *authority != "" {
		common = append(common, kgo.DialTLSConfig(&tls.Config{RootCAs: trusted()}))
	}
	return common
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
