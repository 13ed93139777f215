package main

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
)

// The tables of what may stand behind a prefix, by the last word of the prefix. The first one that has a name judges it.
// Behind other prefixes anything may stand.
var receivers = map[string][]string{
	"admin": {"admin"}, "consumer": {"consumer"}, "producer": {"producer"}, "topic": {"topic"},
	"client":      {"admin", "consumer", "producer"},
	"interceptor": {"admin", "consumer", "producer"},
	"kafka":       {"admin", "consumer", "producer"},
	"kafkastore":  {"admin", "consumer", "producer"},
	"streams":     {"streams", "admin", "consumer", "producer"},
	// Confluent's components share one HTTP server, all of whose settings Schema Registry has.
	"rest": {"schema-registry"},
}

// Prefixes that end in a name of the user's choosing. Listeners have settings of their SASL mechanisms behind it.
var named = regexp.MustCompile(
	`^(listener\.name|confluent\.controlcenter\.kafka)\.[^.]+\.((gssapi|oauthbearer|plain|scram-sha-(256|512))\.)?`)

// Splits a name behind the longest prefix that passes it on. `receivers` are the tables that judge the rest.
func (c component) passes(all tables, name string) (prefix string, behind []string) {
	for _, candidate := range all[c.table].prefixes {
		if strings.HasPrefix(name, candidate) && len(candidate) > len(prefix) {
			prefix = candidate
		}
	}
	if prefix == "listener.name." {
		behind = []string{c.table}
	} else if words := strings.Split(prefix, "."); len(words) > 1 {
		behind = receivers[words[len(words)-2]]
	}
	return cmp.Or(named.FindString(name), prefix), behind
}

// Whether a name that stands in no table is a mistake. ksqlDB passes names that are not its own on to its clients, and
// Connect to its plugins. What the enterprise edition adds is in none of the tables.
func (c component) owns(name string) bool {
	switch c.table {
	case "control-center":
		return true
	case "connect":
		return false
	case "ksql":
		return strings.HasPrefix(name, "ksql.") && !strings.Contains(name, "confluent.")
	default:
		return !strings.Contains(name, "confluent.") && !strings.HasPrefix(name, "kafka.rest.")
	}
}

// Says why the server does not take a property; nothing where it does.
func (c component) judge(all tables, name, value string) []string {
	own := all[c.table]
	prefix, behind := c.passes(all, name)
	var found []string
	definition, known := own.properties[name]
	if known {
		found = definition.refuse(name, value)
	}
	for _, receiver := range behind {
		if definition, has := all[receiver].properties[strings.TrimPrefix(name, prefix)]; has {
			known = true
			found = append(found, definition.refuse(name, value)...)
			break
		}
	}
	isFree := prefix != "" && len(behind) == 0
	matches := slices.ContainsFunc(own.patterns, func(pattern string) bool {
		matches, err := path.Match(pattern, name)
		return err == nil && matches
	})
	if !known && !isFree && !matches && c.owns(name) {
		nearest := c.nearest(all, name, prefix, behind)
		return []string{fmt.Sprintf("unknown property %s; the nearest known one is %s", name, nearest)}
	}
	return slices.Compact(found)
}

// The known name that is most like `name`.
func (c component) nearest(all tables, name, prefix string, behind []string) string {
	var names []string
	for known := range all[c.table].properties {
		names = append(names, known)
	}
	for _, receiver := range behind {
		for known := range all[receiver].properties {
			names = append(names, prefix+known)
		}
	}
	return slices.MinFunc(names, func(a, b string) int {
		near := levenshtein.ComputeDistance(a, name) - levenshtein.ComputeDistance(b, name)
		return cmp.Or(near, strings.Compare(a, b))
	})
}

// Says what is wrong with the properties of a file.
func (c component) judgeAll(all tables, given map[string]string) []string {
	found := slices.Concat(stores(given), pemPasswords(given), c.truststore(given), c.baseURI(given))
	for name, value := range given {
		found = append(found, c.judge(all, name, value)...)
	}
	required := slices.Clone(c.required)
	for name, definition := range all[c.table].properties {
		if definition.required {
			required = append(required, name)
		}
	}
	for _, name := range required {
		if strings.TrimSpace(given[name]) == "" {
			found = append(found, fmt.Sprintf("property %s is missing, and it does not start without", name))
		}
	}
	slices.Sort(found)
	return found
}
