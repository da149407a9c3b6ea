using System.CommandLine;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel completion</c>. Its scripts ask the program, so they need no update with it.</summary>
internal static class Completion
{
    private static readonly Dictionary<string, string> Scripts = new()
    {
        ["bash"] = """
            _clusterpanel() { mapfile -t COMPREPLY < <(clusterpanel completion --line "${COMP_LINE:0:COMP_POINT}"); }
            complete -o default -F _clusterpanel clusterpanel
            """,
        ["zsh"] = """
            _clusterpanel() { compadd -- ${(f)"$(clusterpanel completion --line "${words[1,CURRENT]}")"} || _files; }
            compdef _clusterpanel clusterpanel
            """,
        ["fish"] = "complete -c clusterpanel -a '(clusterpanel completion --line (commandline -cp))'",
    };

    public static Command Create(Command root)
    {
        var shell = new Argument<string>("SHELL") { DefaultValueFactory = _ => "bash" }.AcceptOnlyFromAmong([.. Scripts.Keys]);
        var typed = new Option<string>("--line") { Hidden = true };
        var command = new Command("completion", "Print a shell's completion, for: source <(clusterpanel completion bash)") { shell, typed };
        command.SetAction(line =>
        {
            var words = line.GetValue(typed) is { } text ? Words(root, text) : [Scripts[line.GetRequiredValue(shell)]];
            words.ForEach(line.InvocationConfiguration.Output.WriteLine);
        });
        return command;
    }

    // Without a match, the shell completes file names.
    private static List<string> Words(Command root, string typed)
    {
        var last = typed.Split(' ')[^1];
        var parsed = root.Parse(typed.TrimStart().Split(' ', 2)[^1], new ParserConfiguration { ResponseFileTokenReplacer = null });
        return
        [
            .. parsed
                .GetCompletions()
                .Select(c => c.Label)
                .Where(w => w.StartsWith(last, StringComparison.Ordinal) && (last != "" || w[0] != '-')),
        ];
    }
}
