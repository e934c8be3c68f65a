package main

import (
	"maps"
	"slices"
	"strings"
)

// blocks are the lines of a table for one release, in groups that the table sorts by their names. The first line of a
// block is its head, such as that of a struct, and the others belong to it.
type blocks map[string][]string

// versionedLine is a line that the releases from first to last have, by their positions in mergedTable.versions.
type versionedLine struct {
	text        string
	first, last int
}

// mergedTable has the blocks of consecutive releases. A block is repeated only if its head changes.
type mergedTable struct {
	versions []string
	blocks   map[string][][]versionedLine
}

// add adds the next release.
func (t *mergedTable) add(version string, added blocks) {
	if t.blocks == nil {
		t.blocks = map[string][][]versionedLine{}
	}
	position := len(t.versions)
	t.versions = append(t.versions, version)
	for name, lines := range added {
		known := t.blocks[name]
		if last := len(known) - 1; last >= 0 && known[last][0].continuesAs(lines[0], position) {
			known[last] = mergeLines(known[last], lines, position)
		} else {
			t.blocks[name] = append(known, mergeLines(nil, lines, position))
		}
	}
}

func (l versionedLine) continuesAs(text string, position int) bool {
	return l.text == text && l.last == position-1
}

// mergeLines keeps the order of each release's lines. A line that has moved appears twice.
func mergeLines(known []versionedLine, lines []string, position int) []versionedLine {
	var merged []versionedLine
	for _, text := range lines {
		same := slices.IndexFunc(known, func(line versionedLine) bool { return line.continuesAs(text, position) })
		if same < 0 {
			merged = append(merged, versionedLine{text, position, position})
			continue
		}
		merged = append(append(merged, known[:same]...), versionedLine{text, known[same].first, position})
		known = known[same+1:]
	}
	return append(merged, known...)
}

func (t *mergedTable) String() string {
	var out strings.Builder
	for _, name := range slices.Sorted(maps.Keys(t.blocks)) {
		for _, block := range t.blocks[name] {
			out.WriteString(t.format(block[0], versionedLine{last: len(t.versions) - 1}))
			for _, line := range block[1:] {
				out.WriteString(t.format(line, block[0]))
			}
		}
	}
	return out.String()
}

// format states the versions of a line only where they differ from those of what contains it.
func (t *mergedTable) format(line, container versionedLine) string {
	separator := " "
	if strings.Contains(line.text, "\t") {
		separator = "\t"
	}
	text := line.text
	if line.first > container.first {
		text += separator + "since=" + t.versions[line.first]
	}
	if line.last < container.last {
		text += separator + "until=" + t.versions[line.last]
	}
	return text + "\n"
}
