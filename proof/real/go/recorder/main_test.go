package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// A file in a folder of the test's own.
func file(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
		t.Fatal(err)
	}
	return path
}

// Something that takes the options which it is told to take, in the place of Java.
func java(t *testing.T) string {
	return file(t, "java", "#!/bin/sh\ncase \"$*\" in *-XX:Bad*) echo 'Unrecognized VM option' >&2; exit 1;; esac\n")
}

// The tables of a line.
func line(t *testing.T, name string) tables {
	t.Helper()
	all, err := load(name)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// What `command` of 8.3 says about a file with `text`.
func examined(t *testing.T, command, text string) record {
	t.Helper()
	report, err := components[command].examine(line(t, "8.3"), file(t, "given.properties", text), java(t))
	if err != nil {
		t.Fatal(err)
	}
	return report
}

const registry = "listeners=http://0.0.0.0:8081\nkafkastore.bootstrap.servers=PLAINTEXT://a:9092\n"

func TestWhatIsKnownPasses(t *testing.T) {
	text := registry + "kafkastore.sasl.mechanism=PLAIN\n# a comment\ninter.instance.protocol : http\n"
	report := examined(t, "schema-registry-start", text)
	if len(report.Complaints) != 0 {
		t.Error(report.Complaints)
	}
	if len(report.Listens) != 1 || report.Listens[0] != "0.0.0.0:8081" {
		t.Error(report.Listens)
	}
}

func TestSecretsAreHidden(t *testing.T) {
	text := registry + `kafkastore.sasl.jaas.config=hunter2
kafkastore.ssl.key.password=hunter2
confluent.license=hunter2
schema.registry.group.id=shown
`
	shown := examined(t, "schema-registry-start", text).Properties
	line, _ := json.Marshal(shown)
	if strings.Contains(string(line), "hunter2") || shown["schema.registry.group.id"] != "shown" {
		t.Error(string(line))
	}
}

func TestTheFileIsReadAsJavaReadsIt(t *testing.T) {
	shown := examined(t, "schema-registry-start", registry+"host.name=a\nhost.name=\\u00e9 \\\n   b\n").Properties
	if shown["host.name"] != "é b" {
		t.Errorf("%q", shown["host.name"])
	}
}

func TestJavaOptionsAreTried(t *testing.T) {
	t.Setenv("SCHEMA_REGISTRY_OPTS", "-XX:Bad")
	t.Setenv("SCHEMA_REGISTRY_LOG4J_OPTS", "-Dlog4j.configuration=file:/nowhere/log4j.properties")
	complaints := strings.Join(examined(t, "schema-registry-start", registry).Complaints, "\n")
	if !strings.Contains(complaints, "Unrecognized VM option") || !strings.Contains(complaints, "/nowhere/log4j.properties") {
		t.Error(complaints)
	}
}

func TestTheExporterNeedsItsRules(t *testing.T) {
	jar := "/usr/share/java/cp-base-new/jmx_prometheus_javaagent-0.20.0.jar"
	t.Setenv("KSQL_OPTS", "-javaagent:"+jar+"=0.0.0.0:9404:/nowhere/exporter.yaml")
	report := examined(t, "ksql-server-start", "bootstrap.servers=a:9092\nlisteners=http://0.0.0.0:8088\n")
	if report.Exporter != "9404" || len(report.Agents) != 1 || report.Agents[0] != jar {
		t.Errorf("%q %q", report.Exporter, report.Agents)
	}
	if complaints := strings.Join(report.Complaints, "\n"); !strings.Contains(complaints, "/nowhere/exporter.yaml") {
		t.Error(complaints)
	}
}

func TestKsqlWithAFileOfQueriesHasNoHttpServer(t *testing.T) {
	queries := file(t, "queries.sql", "CREATE STREAM b AS SELECT * FROM a;")
	text := "bootstrap.servers=a:9092\nlisteners=http://0.0.0.0:8088\nksql.queries.file=" + queries + "\n"
	report := examined(t, "ksql-server-start", text)
	if len(report.Complaints) != 0 || len(report.Listens) != 0 {
		t.Error(report.Complaints, report.Listens)
	}
}

func TestTheProcessServesUntilItIsTerminated(t *testing.T) {
	folder := t.TempDir()
	command := filepath.Join(folder, "schema-registry-start")
	if output, err := exec.Command("go", "build", "-o", command, ".").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	process := exec.Command(command, file(t, "given.properties", strings.Replace(registry, ":8081", ":18081", 1)))
	process.Env = []string{"PATH=" + filepath.Dir(java(t)), "CONFLUENT_LINE=7.9"}
	stdout, _ := process.StdoutPipe()
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	defer process.Process.Kill()
	var report record
	line, _ := bufio.NewReader(stdout).ReadBytes('\n')
	if err := json.Unmarshal(line, &report); err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	for path, expected := range map[string]int{"/subjects": 200, "/nothing": 404} {
		response, err := http.Get("http://127.0.0.1:18081" + path)
		if err != nil {
			t.Fatal(err)
		}
		io.Copy(io.Discard, response.Body)
		if response.StatusCode != expected {
			t.Errorf("%s: %d", path, response.StatusCode)
		}
	}
	process.Process.Signal(syscall.SIGTERM)
	process.Wait()
	if code := process.ProcessState.ExitCode(); code != 143 {
		t.Errorf("exit code %d", code)
	}
}

func TestManyFilesAreCheckedAtOnce(t *testing.T) {
	good, bad := file(t, "good", registry), file(t, "bad", "bootstrap.servers=a:9092\nssl.truststore.type=PEM\n")
	if err := check(strings.NewReader("7.9 schema-registry-start " + good + "\n")); err != nil {
		t.Error(err)
	}
	both := fmt.Sprintf("7.9 schema-registry-start %s\n8.3 ksql-server-start %s\n", good, bad)
	if err := check(strings.NewReader(both)); err == nil || err.Error() != "1 files have mistakes" {
		t.Error(err)
	}
	for _, wrong := range []string{"6.0 ksql-server-start " + good, "8.3 zookeeper-server-start " + good, "8.3 " + good} {
		if check(strings.NewReader(wrong)) == nil {
			t.Errorf("%s passes", wrong)
		}
	}
}
