package main

import (
	"fmt"
	"regexp"
	"strings"
)

var (
	quotedOrComment   = regexp.MustCompile("(?s)'[^']*'|\"[^\"]*\"|`[^`]*`|--[^\n]*|/\\*.*?\\*/")
	headlessStatement = regexp.MustCompile(`(?i)^(SET|UNSET|CREATE\s+(OR\s+REPLACE\s+)?(SOURCE\s+)?(STREAM|TABLE|TYPE))\b`)
	persistentQuery   = regexp.MustCompile(`(?is)^(CREATE|INSERT)\b.*\bSELECT\b`)
)

// Says why a headless ksqlDB does not start with this SQL.
func headlessComplaints(sql string) []string {
	var found []string
	queries := 0
	for _, statement := range strings.Split(quotedOrComment.ReplaceAllString(sql, " "), ";") {
		statement = strings.TrimSpace(statement)
		if persistentQuery.MatchString(statement) {
			queries++
		} else if statement != "" && !headlessStatement.MatchString(statement) {
			found = append(found, fmt.Sprintf("a headless server cannot run %q", statement))
		}
	}
	if queries == 0 {
		found = append(found, "the SQL file has no persistent query")
	}
	return found
}
