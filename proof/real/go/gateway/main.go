// The gateway stands between kubectl and the API server of a test, as a company's would: behind an HTTP proxy, with a path in its
// URL, and with tokens that expire. It prints the URL of the HTTP proxy, and then one line for each request.
//
// Files in the current folder control it:
//
//	token    the only token that it accepts
//	outage   while this exists, each request fails
//	faults   while this exists, each kind of request fails once before its effect, and once after it
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync"
	"time"
)

const prefix = "/k8s/clusters/test"

// The groups are the resource, the name and the subresource.
var objectPath = regexp.MustCompile(`^/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/[^/]+)?/([^/]+)(/[^/]+)?(/.*)?$`)

type gateway struct {
	server   http.Handler
	lock     sync.Mutex
	counts   map[string]int
	failures int
}

// kindOf returns what requests of one kind have in common, such as "PATCH leases" or "WATCH jobs".
func kindOf(request *http.Request) string {
	parts, query, verb := objectPath.FindStringSubmatch(request.URL.Path), request.URL.Query(), request.Method
	switch {
	case parts == nil:
		return "GET " + strings.Split(request.URL.Path+"/", "/")[1]
	case query.Has("watch"):
		verb = "WATCH"
	case verb == http.MethodGet && parts[2] == "":
		verb = "LIST"
	case query.Has("dryRun"):
		verb = "DRY-" + verb
	case query.Get("fieldManager") == "cpgen":
		verb = "STORE"
	}
	return verb + " " + parts[1] + parts[3]
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

func refuse(writer http.ResponseWriter, code int, reason string) {
	writer.Header().Set("Content-Type", "application/json")
	writer.WriteHeader(code)
	const status = `{"kind":"Status","apiVersion":"v1","status":"Failure","code":%d,"reason":%q,"message":"the gateway refuses"}`
	fmt.Fprintf(writer, status, code, reason)
}

// fail answers with the next of five failures.
func (g *gateway) fail(writer http.ResponseWriter) {
	g.lock.Lock()
	g.failures++
	turn := g.failures % 5
	g.lock.Unlock()
	switch turn {
	case 0:
		refuse(writer, http.StatusTooManyRequests, "TooManyRequests")
	case 1:
		refuse(writer, http.StatusServiceUnavailable, "ServiceUnavailable")
	case 2:
		refuse(writer, http.StatusInternalServerError, "InternalError")
	case 3:
		http.Error(writer, "<html>Bad Gateway</html>", http.StatusBadGateway)
	default:
		panic(http.ErrAbortHandler)
	}
}

// count returns the number of this request among those of its kind, or 0 if it must not fail.
func (g *gateway) count(kind string) int {
	// cpgen does not repeat its first call.
	if !exists("faults") || kind == "GET version" {
		return 0
	}
	g.lock.Lock()
	defer g.lock.Unlock()
	g.counts[kind]++
	return g.counts[kind]
}

func (g *gateway) ServeHTTP(writer http.ResponseWriter, request *http.Request) {
	path, hasPrefix := strings.CutPrefix(request.URL.Path, prefix)
	request.URL.Path, request.URL.RawPath = path, ""
	token, _ := os.ReadFile("token")
	isKnown := request.Header.Get("Authorization") == "Bearer "+string(token)
	request.Header.Del("Authorization")
	kind := kindOf(request)
	switch count := g.count(kind); {
	case !hasPrefix:
		fmt.Println("misdirected", kind)
		refuse(writer, http.StatusNotFound, "NotFound")
	case !isKnown:
		fmt.Println("unauthorized", kind)
		refuse(writer, http.StatusUnauthorized, "Unauthorized")
	case count == 1 || exists("outage"):
		fmt.Println("failed-before", kind)
		g.fail(writer)
	case count == 2:
		fmt.Println("failed-after", kind)
		// A watch would not end.
		limited, cancel := context.WithTimeout(context.Background(), 3*time.Second)
		defer cancel()
		g.server.ServeHTTP(httptest.NewRecorder(), request.WithContext(limited))
		g.fail(writer)
	default:
		fmt.Println("served", kind)
		g.server.ServeHTTP(writer, request)
	}
}

// tunnelTo answers each CONNECT with a tunnel to one address, whichever host it names.
func tunnelTo(address string) http.HandlerFunc {
	return func(writer http.ResponseWriter, _ *http.Request) {
		server, err := net.Dial("tcp", address)
		if err != nil {
			log.Fatal(err)
		}
		client, _, err := http.NewResponseController(writer).Hijack()
		if err != nil {
			log.Fatal(err)
		}
		fmt.Fprint(client, "HTTP/1.1 200 OK\r\n\r\n")
		relay := func(to, from net.Conn) {
			_, _ = io.Copy(to, from)
			_ = to.Close()
		}
		go relay(server, client)
		relay(client, server)
	}
}

// The only argument is the URL of a `kubectl proxy` for the API server.
func main() {
	target, err := url.Parse(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	server := &httputil.ReverseProxy{Rewrite: func(request *httputil.ProxyRequest) { request.SetURL(target) }}
	secure := httptest.NewTLSServer(&gateway{server: server, counts: map[string]int{}})
	fmt.Println(httptest.NewServer(tunnelTo(secure.Listener.Addr().String())).URL)
	select {}
}
