/** An alert with this label goes to the receiver of that name, whatever the routes say. */
export const RECEIVER_LABEL = 'quorate_receiver';
