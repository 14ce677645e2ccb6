"""Validates JSON documents against schemas: reads {"schemas": …, "answers": [[path, name of the schema, document], …]} and prints the violations."""

import json
import sys

from jsonschema import Draft202012Validator

asked = json.load(sys.stdin)
faults = []
for path, name, document in asked["answers"]:
    schema = {**asked["schemas"], "$ref": f"#/$defs/{name}"}
    validator = Draft202012Validator(schema, format_checker=Draft202012Validator.FORMAT_CHECKER)
    faults += [f"{path}: {fault.json_path}: {fault.message}" for fault in validator.iter_errors(document)]
print("\n".join(faults))
sys.exit(1 if faults else 0)
