package main

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	keyCount  = 1 << 16
	bodyCount = 1 << 12
	// Each value begins with this header. Its fields are hexadecimal numbers of a fixed width.
	header    = `{"producer":"0000","sequence":"00000000","due":"0000000000",`
	hexDigits = "0123456789abcdef"
)

// A field is the position of a number in the header.
type field struct{ from, to int }

var (
	producerField = field{13, 17}
	// The sequence counts the records of one producer in one partition.
	sequenceField = field{31, 39}
	// The time when the record was due, in microseconds since the program started.
	dueField = field{48, 58}

	traceHeader = []kgo.RecordHeader{{Key: "trace-id", Value: []byte("5f0c9a7e31d24b68")}}

	keys = newKeys()
	// The templates depend on -value, so main creates them.
	templates [][]byte
)

func (f field) write(value []byte, number uint64) {
	for at := f.to - 1; at >= f.from; at-- {
		value[at] = hexDigits[number&15]
		number >>= 4
	}
}

func (f field) read(value []byte) (number uint64) {
	for _, digit := range value[f.from:f.to] {
		number = number<<4 | uint64(digit&15+9*(digit>>6))
	}
	return number
}

func newKeys() [][]byte {
	keys := make([][]byte, keyCount)
	for index := range keys {
		keys[index] = fmt.Appendf(nil, "user-%05d", index)
	}
	return keys
}

// newTemplates returns values that resemble application events: constant field names, a small vocabulary and random ids.
func newTemplates() [][]byte {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	templates := make([][]byte, bodyCount)
	for index := range templates {
		value := fmt.Appendf([]byte(header), `"event":"%s","session":"%016x","country":"%s","device":"%s","path":"/products/%d","amount":%d.%02d,"note":"`,
			pick("page_view", "add_to_cart", "checkout", "search", "sign_in"), random.Uint64(), pick("US", "DE", "CZ", "JP", "BR", "IN"),
			pick("android", "ios", "desktop"), random.IntN(100_000), random.IntN(500), random.IntN(100))
		for len(value) < *valueBytes {
			value = append(value, pick("order ", "shipped ", "customer ", "returned ", "express ", "gift ", "invoice ", "pending ", "warehouse ", "discount ")...)
		}
		templates[index] = append(value[:*valueBytes-2], `"}`...)
	}
	return templates
}

func templateOf(partition int32, sequence uint64) []byte {
	return templates[(sequence+uint64(partition)*331)%bodyCount]
}

func fillValue(value []byte, producer int, partition int32, sequence uint64, due time.Duration) {
	copy(value, templateOf(partition, sequence))
	producerField.write(value, uint64(producer))
	sequenceField.write(value, sequence)
	dueField.write(value, uint64(due.Microseconds()))
}

func hasBody(value []byte, partition int32, sequence uint64) bool {
	return bytes.Equal(value[len(header):], templateOf(partition, sequence)[len(header):])
}

func headers() []kgo.RecordHeader {
	if *hasHeader {
		return traceHeader
	}
	return nil
}

func hasHeaders(record *kgo.Record) bool {
	return slices.EqualFunc(record.Headers, headers(), func(a, b kgo.RecordHeader) bool {
		return a.Key == b.Key && bytes.Equal(a.Value, b.Value)
	})
}
