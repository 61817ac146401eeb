// Calls the schema registry with franz-go's client. The arguments are a scenario and the URLs of the nodes.
// Without arguments, the program lists its scenarios.
package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"reflect"
	"runtime"
	"slices"

	"github.com/twmb/franz-go/pkg/sr"
)

var (
	ctx      = context.Background()
	clients  []*sr.Client
	calls    int
	exitCode int
)

func main() {
	if len(os.Args) == 1 {
		for _, name := range slices.Sorted(maps.Keys(scenarios)) {
			fmt.Println(name)
		}
		return
	}
	patient := &http.Client{} // The default client gives up after five seconds, which a busy machine can exceed.
	for _, url := range os.Args[2:] {
		clients = append(clients, must(sr.NewClient(sr.URLs(url), sr.HTTPClient(patient))))
	}
	scenarios[os.Args[1]]()
	os.Exit(exitCode)
}

// node returns the client of the next node, so each call must see a change that another node has acknowledged.
func node() *sr.Client {
	calls++
	return clients[calls%len(clients)]
}

func with(params ...sr.Param) context.Context {
	return sr.WithParams(ctx, params...)
}

func must[T any](value T, err error) T {
	if err != nil {
		fail("%v", err)
	}
	return value
}

func equal[T any](actual, expected T) {
	if !reflect.DeepEqual(actual, expected) {
		fail("expected %+v, but got %+v", expected, actual)
	}
}

func errorOf[T any](_ T, err error) error {
	return err
}

// rejected checks the error code, and that the HTTP status is its first three digits.
func rejected(code int, err error) {
	var response *sr.ResponseError
	if !errors.As(err, &response) {
		fail("expected error %d, but got %v", code, err)
	} else if response.ErrorCode != code || response.StatusCode != code/100 || response.Message == "" {
		fail("expected error %d, but got %d %s", code, response.StatusCode, response.Raw)
	}
}

func fail(format string, values ...any) {
	_, _, line, _ := runtime.Caller(2)
	fmt.Fprintf(os.Stderr, "scenarios.go:%d: %s\n", line, fmt.Sprintf(format, values...))
	exitCode = 1
}
