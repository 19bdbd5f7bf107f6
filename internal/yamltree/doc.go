// Package yamltree parses the YAML of users in bounded memory. All YAML that Paxon reads goes through it.
//
//	Implements   Parse, Excerpt
//	Uses         goccy/go-yaml for the syntax
//	Used by      internal/settings, teach/stories
//
// A limit on the bytes of a text does not bound what goccy/go-yaml (v1.19.2) makes of it:
//
//   - A token takes some hundred bytes, and one byte of the text may be a token.
//   - The parser stores the whole path in each node. So depth and long keys count once for each value below.
//   - The parser copies the rest of a mapping for each of its keys.
//   - Node.String indents each line by the column of its token.
//
// Parse checks the tokens before the parser sees them. It does not follow aliases: a caller that does must
// count the values that it decodes.
package yamltree
