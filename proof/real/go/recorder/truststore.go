package main

import (
	"bytes"
	"cmp"
	"crypto/sha1"
	"fmt"
	"os"
	"strings"
	"unicode/utf16"
)

// Returns the checksum with which a JKS file ends.
func jksChecksum(body []byte, password string) []byte {
	hash := sha1.New()
	for _, unit := range utf16.Encode([]rune(password)) {
		hash.Write([]byte{byte(unit >> 8), byte(unit)})
	}
	hash.Write([]byte("Mighty Aphrodite"))
	hash.Write(body)
	return hash.Sum(nil)
}

// Opens the trust store of an HTTPS listener as Confluent's servers do: an unset password is the empty password.
func (c component) truststore(given map[string]string) []string {
	file := given["ssl.truststore.location"]
	if file == "" || !strings.Contains(given[c.listeners], "https://") {
		return nil
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return []string{fmt.Sprintf("ssl.truststore.location: %v", err)}
	}
	end := len(content) - sha1.Size
	if end < 0 || !bytes.Equal(content[end:], jksChecksum(content[:end], given["ssl.truststore.password"])) {
		return []string{"ssl.truststore.location is no JKS file, or ssl.truststore.password is not its password"}
	}
	return nil
}

// Finds PEM trust stores with a password, their own or an inherited one. Kafka's clients refuse them.
func pemPasswords(given map[string]string) []string {
	var found []string
	for name, kind := range given {
		prefix, isType := strings.CutSuffix(name, "ssl.truststore.type")
		if !isType || kind != "PEM" {
			continue
		}
		password := given[prefix+"ssl.truststore.password"]
		if inherits.MatchString(prefix) {
			password = cmp.Or(password, given["ssl.truststore.password"])
		}
		if password != "" {
			found = append(found, fmt.Sprintf("property %s is PEM, which excludes a password of the truststore", name))
		}
	}
	return found
}
