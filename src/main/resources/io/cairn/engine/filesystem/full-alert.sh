## An alert's condition: prints a sentence while the mounted file system is full. The limits are those of FileSystemSpace.java.
source=$(@printSource@) && [ -n "$source" ] || exit 0
stat --file-system --format='%a %b %S' -- @mountPoint@ |
  awk '$1 * $3 < @bytes@ && 100 * $1 < @percent@ * $2 { printf "Only %d KiB are free, so writes may fail.\n", $1 * $3 / 1024 }'
