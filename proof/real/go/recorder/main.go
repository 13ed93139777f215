// Stands in for a component of Confluent Platform that cannot be had here. It takes over at the start command, by whose
// name it is called, with the properties file as its argument: it checks what it was given, prints it as one line of
// JSON, and answers probes and scrapes until it is told to end. What the component would refuse ends it with 1.
//
// `recorder check` only examines properties files. Its standard input has one in each line: LINE COMMAND FILE.
package main

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/magiconair/properties"
)

func main() {
	if len(os.Args) == 2 && os.Args[1] == "check" {
		exitOn(check(os.Stdin))
		return
	}
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM, syscall.SIGINT)
	go func() {
		<-terminated
		os.Exit(143)
	}()
	exitOn(start(filepath.Base(os.Args[0]), os.Args[1:], "java"))
	select {}
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintf(os.Stderr, "%s (recorder): %v\n", filepath.Base(os.Args[0]), err)
		os.Exit(1)
	}
}

// Examines the properties files that `input` lists, and prints a record of each.
func check(input io.Reader) error {
	lines := map[string]tables{}
	wrong := 0
	for files := bufio.NewScanner(input); files.Scan(); {
		var line, command, file string
		if _, err := fmt.Sscan(files.Text(), &line, &command, &file); err != nil {
			return fmt.Errorf("%q is not LINE COMMAND FILE: %w", files.Text(), err)
		}
		component, known := components[command]
		if !known {
			return fmt.Errorf("%s has no table of properties", command)
		}
		if lines[line] == nil {
			all, err := load(line)
			if err != nil {
				return err
			}
			lines[line] = all
		}
		given, err := parse(file)
		if err != nil {
			return err
		}
		report := component.record(lines[line], file, given)
		if len(report.Complaints) > 0 {
			wrong++
		}
		if err := report.print(); err != nil {
			return err
		}
	}
	if wrong > 0 {
		return fmt.Errorf("%d files have mistakes", wrong)
	}
	return nil
}

// Checks, listens and prints. The error says all that is wrong.
func start(command string, arguments []string, java string) error {
	component, known := components[command]
	if !known {
		return fmt.Errorf("no start command that is recorded")
	}
	if len(arguments) != 1 {
		return fmt.Errorf("one properties file is expected, not %q", arguments)
	}
	// Images say for which line of Confluent Platform they are.
	all, err := load(os.Getenv("CONFLUENT_LINE"))
	if err != nil {
		return err
	}
	report, err := component.examine(all, arguments[0], java)
	if err != nil {
		return err
	}
	if len(report.Complaints) == 0 {
		if err := report.serve(component.paths); err != nil {
			return err
		}
	}
	if err := report.print(); err != nil {
		return err
	}
	if len(report.Complaints) > 0 {
		return fmt.Errorf("%s", strings.Join(report.Complaints, "\n"))
	}
	return nil
}

// Reads a properties file as Java does.
func parse(file string) (map[string]string, error) {
	loader := properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}
	loaded, err := loader.LoadFile(file)
	if err != nil {
		return nil, err
	}
	return loaded.Map(), nil
}

// The properties of a file, and what is wrong with them.
func (c component) record(all tables, file string, given map[string]string) record {
	return record{Component: c.table, File: file, Properties: masked(given), Complaints: c.judgeAll(all, given)}
}

// Reads the properties file and the environment, and finds out what is wrong with them.
func (c component) examine(all tables, file, java string) (record, error) {
	given, err := parse(file)
	if err != nil {
		return record{}, err
	}
	report := c.record(all, file, given)
	report.Complaints = append(report.Complaints, c.missing(given)...)
	options := c.javaOptions()
	agents := agents(options)
	for _, agent := range agents {
		report.Agents = append(report.Agents, agent.jar)
	}
	report.Complaints = append(report.Complaints, javaComplaints(java, options)...)
	report.Exporter, _ = exporterOf(agents)
	if c.headless == "" || given[c.headless] == "" {
		bound, err := addresses(cmp.Or(given[c.listeners], c.listen))
		if err != nil {
			report.Complaints = append(report.Complaints, fmt.Sprintf("%s: %v", c.listeners, err))
		}
		report.Listens = bound
	} else if sql, err := os.ReadFile(given[c.headless]); err == nil {
		report.Complaints = append(report.Complaints, headlessComplaints(string(sql))...)
	}
	return report, nil
}

// What is wrong with the files that properties name: each of them must be there.
func (c component) missing(given map[string]string) []string {
	var found []string
	for _, key := range c.files {
		if file := given[key]; file != "" {
			if _, err := os.Stat(file); err != nil {
				found = append(found, fmt.Sprintf("%s: %v", key, err))
			}
		}
	}
	return found
}
