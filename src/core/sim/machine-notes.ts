/** The note for `docker-machine` and other tools that create machines. */
export const MACHINES_EXIST =
	"Swarmlab's machines already exist, so skip creating them. To log in to one, use: ssh MACHINE. For its address, use: hostname -I";

/** What a page with the control shows instead. The simulation can't choose, because an embed may replay the same session. */
export const MACHINES_CAN_BE_ADDED =
	'Swarmlab has its own way to create a machine: choose "Add a machine" below the diagram (on a phone, enlarge it first). To log in to one, use: ssh MACHINE. For its address, use: hostname -I';
