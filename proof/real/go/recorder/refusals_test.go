package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestATrustStoreNeedsItsPassword(t *testing.T) {
	body := []byte{0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2, 0, 0, 0, 0}
	file := filepath.Join(t.TempDir(), "truststore.jks")
	if err := os.WriteFile(file, append(body, jksChecksum(body, "secret")...), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"schema-registry-start", "kafka-rest-start", "ksql-server-start"} {
		given := map[string]string{"listeners": "https://0.0.0.0:1", "ssl.truststore.location": file}
		if len(components[command].truststore(given)) != 1 {
			t.Errorf("%s starts without the password", command)
		}
		given["ssl.truststore.password"] = "secret"
		if found := components[command].truststore(given); found != nil {
			t.Error(command, found)
		}
	}
}

func TestOnlyClientsOfKsqlInheritThePassword(t *testing.T) {
	for prefix, expected := range map[string]int{"ksql.streams.": 1, "kafkastore.": 0, "client.": 0} {
		given := map[string]string{"ssl.truststore.password": "secret", prefix + "ssl.truststore.type": "PEM"}
		if found := pemPasswords(given); len(found) != expected {
			t.Error(prefix, found)
		}
	}
}

func TestHeadlessStatements(t *testing.T) {
	const query = "CREATE STREAM b AS SELECT ';' FROM a; -- drop; it\n"
	for sql, expected := range map[string]int{
		"SET 'a'='b';" + query:                     0,
		"DEFINE n='x';" + query:                    1,
		"DROP STREAM IF EXISTS old;" + query:       1,
		"INSERT INTO a VALUES ('select');" + query: 1,
		"CREATE STREAM a (id INT);":                1,
	} {
		if found := headlessComplaints(sql); len(found) != expected {
			t.Error(sql, found)
		}
	}
}

func TestABaseURIWithTLSNeedsAName(t *testing.T) {
	for host, expected := range map[string]int{"10.244.3.11": 1, "": 0} {
		given := map[string]string{"listeners": "https://0.0.0.0:1", "host.name": host}
		if found := components["kafka-rest-start"].baseURI(given); len(found) != expected {
			t.Error(host, found)
		}
	}
}
