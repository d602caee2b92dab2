# An image that ends early is never written to the volume.
volume raw 4M
scribble 0 4
program head <<END
case "\$*" in *"$device") /usr/bin/head -c 2M "$device"; exit 1 ;; esac
exec /usr/bin/head "\$@"
END
refused 'could not be read completely' node run raw "$device"
refused 'no complete backup' node find raw latest "$device"
refused 'is incomplete' node write raw "$(ids raw)" "$device"
