package laws

import (
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/types/typeutil"
)

// Seasons reports where code that every variant runs names a season. Load the package without its tests.
var Seasons = &analysis.Analyzer{
	Name: "seasons",
	Doc:  "report seasons in the shared files of a layer",
	Run:  runSeasons,
}

// Layer is a package in which one file chooses by season. The code behind each choice is in the files named
// with_*.go. All other files are shared.
type Layer struct {
	Package string
	Chooser string
	// Declares is a file that may name the code of seasons too, as the types of the chooser's inputs.
	Declares string
	// Flags are the fields that tell seasons apart, by the qualified name of their struct. Nil is for all
	// fields of the struct.
	Flags map[string][]string
	// Closed says that shared files use no name at all that a file with_*.go declares.
	Closed bool
	// Outsiders are files that use only the exported names of the other files.
	Outsiders []string
}

// variantFlags are the fields of a variant that stand for certain seasons. Its other fields say what any
// season may change, such as the quorums or the crashes that it tolerates.
var variantFlags = map[string][]string{
	"paxon/seasons.Variant": {
		"Liars", "Disks", "Memory", "Rows", "Roles", "Preordered", "Properties", "MajorityLeads",
	},
}

// Layers are those that Seasons checks.
var Layers = []Layer{
	{
		Package: "paxon/tob", Chooser: "compose.go", Declares: "parts.go", Closed: true,
		Flags: map[string][]string{
			"paxon/tob.Parts":        {"Offers", "Preorder", "Roles", "Wary"},
			"paxon/tob.seasonal":     nil,
			"paxon/tob.seasonalPeer": nil,
		},
		Outsiders: []string{"leading.go", "with_offers.go"},
	},
	{Package: "paxon/node", Chooser: "attachments.go", Flags: variantFlags},
	{Package: "paxon/node/internal/host", Flags: variantFlags},
	{Package: "paxon/node/internal/dirguard"},
	{Package: "paxon/node/internal/founding"},
	{Package: "paxon/node/internal/loop"},
	{Package: "paxon/node/internal/order"},
	{Package: "paxon/node/internal/retention"},
	{Package: "paxon/node/internal/store"},
	{Package: "paxon/sim", Chooser: "plan.go", Flags: variantFlags},
	{Package: "paxon/explore", Chooser: "plan.go", Flags: variantFlags},
}

// seasonParts are the protocol packages outside of paxon/seasons that only seasons are built from.
var seasonParts = []string{
	"paxon/consensus/commands", "paxon/consensus/votes", "paxon/omega/views", "paxon/register/proven",
	"paxon/retransmit/reluctant",
}

// ofSeason reports whether a package belongs to some seasons. The catalog treats all of them alike.
func ofSeason(imported string) bool {
	return strings.HasPrefix(imported, "paxon/seasons/") && imported != "paxon/seasons/catalog" ||
		slices.Contains(seasonParts, imported)
}

func isSeasonFile(name string) bool { return strings.HasPrefix(name, "with_") }

// layerChecker checks the files of one layer.
type layerChecker struct {
	Layer
	pass  *analysis.Pass
	flags map[types.Object]string // With their names, such as "Parts.Wary".
}

func runSeasons(pass *analysis.Pass) (any, error) {
	i := slices.IndexFunc(Layers, func(l Layer) bool { return l.Package == pass.Pkg.Path() })
	if i < 0 {
		return nil, nil
	}
	c := layerChecker{Layers[i], pass, map[types.Object]string{}}
	c.checkTable()
	for _, file := range pass.Files {
		name := c.fileOf(file.Pos())
		shared := name != c.Chooser && name != c.Declares && !isSeasonFile(name)
		for node := range ast.Preorder(file) {
			if shared {
				c.checkShared(node)
			}
			if id, is := node.(*ast.Ident); is && slices.Contains(c.Outsiders, name) {
				c.checkOutsider(id)
			}
		}
	}
	return nil, nil
}

func (c layerChecker) fileOf(at token.Pos) string {
	return filepath.Base(c.pass.Fset.Position(at).Filename)
}

// checkTable finds the flags. It reports what the table names and the source lacks, because a law about a
// renamed field would hold for ever.
func (c layerChecker) checkTable() {
	lacks := func(name string) {
		c.pass.Reportf(c.pass.Files[0].Name.Pos(), "%s is missing: correct the table laws.Layers", name)
	}
	for _, name := range append([]string{c.Chooser, c.Declares}, c.Outsiders...) {
		named := func(f *ast.File) bool { return c.fileOf(f.Pos()) == name }
		if name != "" && !slices.ContainsFunc(c.pass.Files, named) {
			lacks(name)
		}
	}
	for qualified, names := range c.Flags {
		fields := c.fieldsOf(qualified)
		if len(fields) == 0 {
			lacks(qualified)
		}
		for name, field := range fields {
			if names == nil || slices.Contains(names, name) {
				c.flags[field] = path.Ext(qualified)[1:] + "." + name
			}
		}
		for _, name := range names {
			if fields[name] == nil {
				lacks(qualified + "." + name)
			}
		}
	}
}

// fieldsOf finds the fields of a struct in the layer, or in a package that it imports.
func (c layerChecker) fieldsOf(qualified string) map[string]types.Object {
	from, name, _ := strings.Cut(qualified, ".")
	fields := map[string]types.Object{}
	for _, p := range append([]*types.Package{c.pass.Pkg}, c.pass.Pkg.Imports()...) {
		if found := p.Scope().Lookup(name); found != nil && p.Path() == from {
			if s, is := found.Type().Underlying().(*types.Struct); is {
				for field := range s.Fields() {
					fields[field.Name()] = field
				}
			}
		}
	}
	return fields
}

func (c layerChecker) checkShared(node ast.Node) {
	switch n := node.(type) {
	case *ast.ImportSpec:
		if imported := c.pass.TypesInfo.PkgNameOf(n).Imported().Path(); ofSeason(imported) {
			c.leak(n, "import of "+imported)
		}
	case *ast.Ident:
		c.checkName(n)
	case *ast.BinaryExpr:
		if n.Op != token.ADD && (c.isName(n.X) && c.isText(n.Y) || c.isName(n.Y) && c.isText(n.X)) {
			c.leak(n, "test of Variant.Name")
		}
	case *ast.SwitchStmt:
		if c.isName(n.Tag) {
			c.leak(n, "test of Variant.Name")
		}
	case *ast.CallExpr:
		if f := typeutil.Callee(c.pass.TypesInfo, n); f != nil && f.Pkg() != nil &&
			slices.Contains([]string{"strings", "regexp", "slices"}, f.Pkg().Path()) &&
			slices.ContainsFunc(n.Args, c.isName) {
			c.leak(n, "test of Variant.Name")
		}
	}
}

func (c layerChecker) checkName(id *ast.Ident) {
	used := c.pass.TypesInfo.Uses[id]
	switch imported, isPackage := used.(*types.PkgName); {
	case used == nil:
	case isPackage && ofSeason(imported.Imported().Path()):
		c.leak(id, "use of package "+id.Name)
	case c.flags[used] != "":
		c.leak(id, "use of "+c.flags[used])
	case c.Closed && used.Pkg() == c.pass.Pkg && isSeasonFile(c.fileOf(used.Pos())):
		c.leak(id, "use of "+id.Name+" from "+c.fileOf(used.Pos()))
	}
}

// isName reports whether an expression is the field Name of a variant.
func (c layerChecker) isName(e ast.Expr) bool {
	s, is := ast.Unparen(e).(*ast.SelectorExpr)
	if !is || s.Sel.Name != "Name" {
		return false
	}
	used := c.pass.TypesInfo.Uses[s.Sel]
	return used == c.fieldsOf("paxon/seasons.Variant")["Name"]
}

// isText reports whether an expression is a constant that could be the name of a season.
func (c layerChecker) isText(e ast.Expr) bool {
	value := c.pass.TypesInfo.Types[e].Value
	return value != nil && value.String() != `""`
}

func (c layerChecker) leak(at ast.Node, what string) {
	c.pass.Reportf(at.Pos(), "%s in a shared file: choose in %s, and put the season's code into a with_*.go",
		what, c.Chooser)
}

func (c layerChecker) checkOutsider(id *ast.Ident) {
	used := c.pass.TypesInfo.Uses[id]
	if used != nil && used.Pkg() == c.pass.Pkg && !used.Exported() &&
		c.fileOf(used.Pos()) != c.fileOf(id.Pos()) {
		c.pass.Reportf(id.Pos(), "%s is private to package %s: this file shows that the exported names are "+
			"enough, so export what it needs", id.Name, c.pass.Pkg.Name())
	}
}
