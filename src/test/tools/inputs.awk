# Filters lines of "mode object path" down to the inputs of one group, whose tests' sources are in the variable TESTS.
# A test source is an input if an input's code names its class, and the manual is one if such code names a page.

function need(file) {
  if (file != "" && !(file in needed)) {
    needed[file]
    queue[++queued] = file
  }
}

function need_all(lines,    files, i) {
  for (i = split(lines, files, "\n"); i > 0; i--) need(files[i])
}

function scan(file,    line, words, i) {
  while ((getline line < file) > 0) {
    if (line ~ /^ *(\/\/|\/\*|\*)/) continue
    if (line ~ /docs[\/"]|\.md"/) reads_manual = 1
    if (line ~ /Manual\.linkedFiles/) follows_links = 1
    # The annotation of a group may have the name of a class, as Manual does.
    gsub(/@(interface |Group\.)[A-Za-z0-9]+/, "", line)
    for (i = split(line, words, /[^A-Za-z0-9_]+/); i > 0; i--) {
      if (words[i] in sources_of) need_all(sources_of[words[i]])
    }
  }
  close(file)
}

function is_input(file) {
  if (file ~ /^src\/test\/java\//) return file in needed
  # A release changes these last, and no group reads more of them than their links.
  if (file ~ /^([^\/]*\.md$|docs\/images\/|docs\/reference\/benchmarks\.md$)/) return follows_links
  if (file ~ /^docs\//) return reads_manual
  return file !~ /^(\.ci\/|\.github\/|src\/test\/groups$|src\/test\/tools\/lint$)/
}

{
  entry[NR] = $0
  path[NR] = name = substr($0, length($1 $2) + 3)
  if (sub(/^src\/test\/java\/(.*\/)?/, "", name) && sub(/\.java$/, "", name)) {
    sources_of[name] = sources_of[name] "\n" path[NR]
  }
  # JUnit loads the classes that these files name for every test.
  if (path[NR] ~ /^src\/test\/resources\/META-INF\/services\//) need(path[NR])
}

END {
  need_all(ENVIRON["TESTS"])
  for (n = 1; n <= queued; n++) scan(queue[n])
  for (n = 1; n <= NR; n++) if (is_input(path[n])) print entry[n]
}
