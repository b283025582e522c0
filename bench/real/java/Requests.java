import java.util.Arrays;
import java.util.Scanner;

/** Serves lines of an id, a command and its arguments, separated by tabs. A reply is the id, and an error if it failed. */
interface Requests {
  void handle(String command, String[] args) throws Exception;

  static void serve(Requests requests) {
    var replies = System.out;
    System.setOut(System.err); // libraries log there
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      var words = input.nextLine().split("\t");
      new Thread(() -> {
        try {
          requests.handle(words[1], Arrays.copyOfRange(words, 2, words.length));
          replies.println(words[0]);
        } catch (Throwable error) {
          replies.println(words[0] + "\t" + error.toString().replaceAll("\\s", " "));
        }
      }).start();
    }
    System.exit(0);
  }
}
