using System.CommandLine;
using System.CommandLine.Help;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Web.Commands;

/// <summary>Command lines that do something else than start the panel.</summary>
internal static class CommandLine
{
    private const string Package = "package";
    private const string About = """
        An installed panel runs as the service clusterpanel. Without a command, this program starts a panel in the terminal.
        Commands also take settings, such as --Panel:DataDirectory=/srv/clusterpanel.
        """;

    /// <summary>The command's name, or null if the command line starts the panel. A misspelled command must not start one.</summary>
    public static string? NameOf(string[] args) =>
        args is [var word, ..] && (word is "--version" or "--help" or "-h" || (word is [not ('-' or '/'), ..] && !word.Contains('=')))
            ? word
            : null;

    /// <returns>The exit code.</returns>
    /// <exception cref="WrongSettingException">The command is unknown, or an argument is missing or unknown.</exception>
    public static Task<int> RunAsync(
        string[] args,
        Func<PanelCommand, Task<int>> run,
        IPackageReader reader,
        TextWriter output,
        TextWriter error
    )
    {
        var words = args.ToLookup(a => IsSetting(a, args[0]));
        string[] settings = [.. words[true]];
        var prepare = new Option<bool>(PanelCommand.Prepare) { Description = "Only prepare the key file", Arity = ArgumentArity.Zero };
        var rotate = Panel(PanelCommand.RotateMasterKey, "Change the master key", r => r.GetValue(prepare) ? prepare.Name : "");
        rotate.Add(prepare);
        var root = new Command("clusterpanel", About)
        {
            Panel(PanelCommand.SetupCode, "Print a new setup code for the first administrator", _ => ""),
            With("ADDRESS", PanelCommand.Listen, "Serve the panel at this address: 0.0.0.0, 192.0.2.5:443, http://localhost:8080"),
            With("FILE", PanelCommand.BackUp, "Save the database, without the master key; \"-\" is standard output"),
            With("FILE", PanelCommand.Restore, "Replace the database with a backup; \"-\" is standard input"),
            rotate,
            new Command(Package, "Build offline packages") { new BuildCommand(reader, settings).Create() },
            new Option<bool>("--version") { Description = "Print the version", Arity = ArgumentArity.Zero },
            new HelpOption("--help", "-h"),
        };
        root.SetAction(_ => output.WriteLine(PanelVersion.Current));

        // A file's name can begin with @.
        var parsed = root.Parse([.. words[false]], new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.Errors.Count > 0)
        {
            throw new WrongSettingException($"{string.Join(' ', parsed.Errors.Select(e => e.Message))} --help lists what is possible.");
        }

        if (args[0] == "--version" && parsed.CommandResult.Command != root)
        {
            throw new WrongSettingException("--version takes no command.");
        }

        return parsed.InvokeAsync(
            new InvocationConfiguration
            {
                Output = output,
                Error = error,
                EnableDefaultExceptionHandler = false,
            }
        );

        Command Panel(string name, string description, Func<ParseResult, string> argument)
        {
            var command = new Command(name, description);
            command.SetAction((result, _) => run(new(name, argument(result), settings)));
            return command;
        }

        Command With(string word, string name, string description)
        {
            var argument = new Argument<string>(word);
            // A misspelled option would become the name of a file.
            argument.Validators.Add(result =>
            {
                if (result.Tokens is [{ Value: ['-', '-', ..] option }])
                {
                    result.AddError($"Unrecognized option '{option}'.");
                }
            });
            var command = Panel(name, description, r => r.GetRequiredValue(argument));
            command.Add(argument);
            return command;
        }
    }

    // The options of a build can have both characters too, as in --image=busybox:1.37.
    private static bool IsSetting(string word, string command) =>
        word is ['-', '-', ..] && word.Contains('=') && (command == Package ? word.Split('=')[0] : word).Contains(':');
}
