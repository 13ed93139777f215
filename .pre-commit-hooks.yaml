# pre-commit compiles cpgen on the first run. If cpgen is installed already, set `language: system` for the hook.
- id: cpgen-render
  name: Render the manifests of Confluent Platform
  description: Keeps the folder rendered/ up to date with values.yaml. Set `args` for other files and folders.
  language: rust
  # pre-commit notices only changes of tracked files, and a first topic adds new ones.
  entry: |
    sh -c '
      cpgen render --prune "$@" || exit
      for word; do
        [ "$last" != --output-dir ] || folder=$word
        case $word in --output-dir=*) folder=${word#*=} ;; esac
        last=$word
      done
      new=$(git ls-files --others --exclude-standard -- "${folder:?the hook needs --output-dir}") || exit
      [ -z "$new" ] || { printf "Add these rendered files to the commit:\n%s\n" "$new"; exit 1; }
    ' cpgen-render
  args: [-f, values.yaml, --output-dir, rendered]
  pass_filenames: false
  always_run: true

- id: cpgen-validate
  name: Check Kubernetes manifests
  description: Checks manifests as the Kubernetes API server would. Set `files` to the folder that has them.
  language: rust
  entry: cpgen validate
  types: [yaml]
  exclude: (^|/)kustomization\.yaml$
  require_serial: true # custom resources need the file that defines them
