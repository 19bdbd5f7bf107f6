// Package settings reads a configuration that people write, in YAML, into a struct, and writes it again.
//
//	Implements   Decode, Annotate, Environment, Changed, Keys, Quote
//	Uses         internal/yamltree and goccy/go-yaml for the syntax
//	Used by      node, and through it kv/host
//
// The keys are the yaml names of the struct's fields, in upper or lower case. The field's type alone decides
// how a value is read:
//
//	text       stays as typed, also yes and 12; 1.10 and 0123 need quotes, because YAML may read 1.1 and 83
//	numbers    are whole: 12, 12.0 or 0x0C; 010 is refused, because YAML 1.1 reads it as 8
//	...Bytes   are numbers or sizes: 10GB is 10·10⁹ bytes, 10GiB is 10·2³⁰
//	bool       is true, yes or on; false, no or off
//	times      are above 0 and have a unit: 300ms, 2s, 1m30s
//	struct     has keys of its own, which errors name as "tls: cert"
//
// The tag is:"positive" refuses a number below 1. The tag is:"secret" is for a text or a list of texts at the
// outermost level: it may not be empty, and neither Annotate nor an error shows it. The tag
// is:"credential-path" is for the path of a credential's file: it may be neither empty nor PEM, and no
// error shows it.
//
// Decode refuses text that deceives its reader, and names the reason. Such are a ~ or $NAME that only a shell
// replaces, typographic quotes, and unusual or invisible spaces within a text. Single quotes around the text
// keep a ~ or a $; an escape in double quotes, such as "\u00A0", keeps a character.
package settings
