## In a survey, precedes start-needs.sh. Standard input has the survey's list of units, an empty line, and their properties.
shown=$(cat)
## print_shown UNIT...: the properties of those that are not active, or fails.
print_shown() {
  printf '%s\n' "$shown" | names=$* awk -v RS= -F '\n' '
    {
      for (i = 1; i <= NF; i++) {
        if ($i ~ /^Id=/) block[substr($i, 4)] = $0
        else if (NR == 1 && split($i, word, " ") && word[3] == "active") block[word[1]] = ""
      }
    }
    END {
      count = split(ENVIRON["names"], name, " ")
      for (i = 1; i <= count; i++) if (!(name[i] in block)) exit 1
      for (i = 1; i <= count; i++) print block[name[i]] "\n"
    }'
}
