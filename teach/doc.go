// Package teach is the teaching page without its browser: runs of any composition that a learner steps,
// rewinds, forks and breaks. The page shows a View, and sends Requests to a Desk.
//
//	Uses   sim (Session, Hunt), sim/tell, draw
//
//	Library   the compositions that links may name
//	Run       one schedule, with all of it that was seen; it takes orders such as "p2 crashes"
//	Link      a schedule as the fragment of a URL
//	Story     steps of orders, with questions and a task
//	Desk      the branches, the story and the settings of one page
//
// The protocol packages know nothing of the page. The lanes, the record and the tables come from the trace.
// Cards and the nodes of the stage come from observations, from storage, and from the fields of the parts, by
// reflection. Package scene has the types of the stage.
//
// Below this package, wasm puts a Desk into a browser, and page has the front end. Packages stories and labs
// have the content. docs/teaching.md is the manual.
package teach
