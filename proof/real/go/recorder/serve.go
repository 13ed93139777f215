package main

import (
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"runtime"
	"slices"
	"strings"
)

// Where listeners are bound: the HOST:PORT of each URL in a list. Those with https only open their port.
func addresses(listeners string) ([]string, error) {
	var found []string
	for _, listener := range strings.Split(listeners, ",") {
		parsed, err := url.Parse(strings.TrimSpace(listener))
		if err != nil || !slices.Contains([]string{"http", "https"}, parsed.Scheme) || parsed.Port() == "" {
			return nil, fmt.Errorf("%q is no listener of the form http://HOST:PORT, and no other is recorded", listener)
		}
		found = append(found, parsed.Host)
	}
	return found, nil
}

// Answers the paths that the component's probes ask for, and no others.
func pages(paths []string) http.Handler {
	return http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		if !slices.Contains(paths, request.URL.Path) {
			http.NotFound(response, request)
			return
		}
		response.Header().Set("Content-Type", "application/json")
		fmt.Fprintln(response, "{}")
	})
}

// Answers a scrape: something stands in here. ksqlDB runs the queries of its file, which its readiness asks for.
func metrics(component string) http.Handler {
	return http.HandlerFunc(func(response http.ResponseWriter, _ *http.Request) {
		response.Header().Set("Content-Type", "text/plain; version=0.0.4")
		fmt.Fprintf(response, "# TYPE recorder_up gauge\nrecorder_up{component=%q} 1\n", component)
		if component == "ksql" {
			fmt.Fprintln(response, `ksql_ksql_engine_query_stats_num_active_queries{ksql_service_id="recorded",} 1.0`)
			fmt.Fprintln(response, `ksql_ksql_metrics_ksql_queries_query_status{ksql_query="recorded",status="RUNNING",} 1.0`)
		}
	})
}

// Listens where the component would, and on the port of its exporter.
func (r record) serve(paths []string) error {
	for _, address := range r.Listens {
		if err := serve(address, pages(paths)); err != nil {
			return err
		}
	}
	if r.Component == "ksql" {
		go nameThread("CommandRunner")
	}
	if r.Exporter != "" {
		return serve("0.0.0.0:"+r.Exporter, metrics(r.Component))
	}
	return nil
}

// Binds `address` and serves it until the process ends.
func serve(address string, handler http.Handler) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	go http.Serve(listener, handler)
	return nil
}

// Keeps a thread with this name, as ksqlDB does once it has read its command topic.
func nameThread(name string) {
	runtime.LockOSThread()
	exitOn(os.WriteFile("/proc/thread-self/comm", []byte(name), 0))
	select {}
}

// Says why consumers of REST Proxy cannot follow their `base_uri`: it has `host.name`, and no certificate has a pod's IP.
func (c component) baseURI(given map[string]string) []string {
	isIP := net.ParseIP(strings.Trim(given["host.name"], "[]")) != nil
	if c.table == "rest-proxy" && isIP && strings.HasPrefix(given["listeners"], "https:") && given["advertised.listeners"] == "" {
		return []string{"clients cannot verify the certificate at a base_uri with the IP in host.name"}
	}
	return nil
}
