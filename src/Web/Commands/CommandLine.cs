using System.CommandLine;
using System.CommandLine.Help;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Web.Commands;

/// <summary>Command lines that do something else than start the panel.</summary>
internal static class CommandLine
{
    private const string About = """
        Creates and maintains Kubernetes clusters. On the panel's server, root needs no login.
        An installed panel runs as the service clusterpanel. Without a command, this program starts a panel in the terminal.
        If no panel is installed or running, a command runs one until it ends.
        Commands also take settings, such as --Panel:DataDirectory=/srv/clusterpanel.

        Examples:
          clusterpanel init --master 10.0.0.11-10.0.0.13 --node 10.0.0.21 --version 1.34
          clusterpanel export > cluster.yaml
          clusterpanel apply -f cluster.yaml

        Exit codes of the commands for clusters:
          0 done   1 failed, or diff found a difference   2 refused   3 awaits approval   130 interrupted
        """;

    private const string OnlyOneFile = "Only the download that is one file has it. The .deb and the .rpm bring their own service.";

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
        Func<string[], LocalPanels> local,
        IPackageReader reader,
        TextWriter output,
        TextWriter error
    )
    {
        var words = args.ToLookup(a => IsSetting(a, args[0]));
        string[] settings = [.. words[true]];
        var clients = new ClientCommands(local(settings)).Create();
        var root = Create(clients, run, reader, settings);
        root.SetAction(_ => output.WriteLine(PanelVersion.Current));

        // A file's name can begin with @.
        var parsed = root.Parse([.. words[false]], new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.Errors.Count > 0)
        {
            var reason = $"{string.Join(' ', parsed.Errors.Select(e => e.Message))} --help lists what is possible.";

            // Scripts must not take a misspelled diff for a difference.
            return clients.Any(c => c.Name == args[0])
                ? Task.FromResult(Terminal.Stop(args[0], new(reason)))
                : throw new WrongSettingException(reason);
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
                // A temporary panel needs a moment to pause its deployment.
                ProcessTerminationTimeout = TimeSpan.FromSeconds(clients.Any(c => c.Name == args[0]) ? 40 : 2),
            }
        );
    }

    /// <summary>All commands, with their flags and arguments.</summary>
    public static Command Create(IEnumerable<Command> clients, Func<PanelCommand, Task<int>> run, IPackageReader reader, string[] settings)
    {
        var prepare = new Option<bool>(PanelCommand.Prepare) { Description = "Only prepare the key file", Arity = ArgumentArity.Zero };
        var rotate = Panel(PanelCommand.RotateMasterKey, "Change the master key", r => r.GetValue(prepare) ? prepare.Name : "");
        rotate.Add(prepare);
        var root = new Command("clusterpanel", About)
        {
            Panel(PanelCommand.SetupCode, "Print a new setup code for the first administrator", _ => ""),
            With("ACCOUNT", PanelCommand.ResetPassword, "Print a new password for an account, and end its sessions and tokens"),
            With("ADDRESS", PanelCommand.Listen, "Serve the panel at this address: 0.0.0.0, 192.0.2.5:443, http://localhost:8080"),
            With("FILE", PanelCommand.BackUp, "Save the database, without the master key; \"-\" is standard output"),
            With("FILE", PanelCommand.Restore, "Replace the database with a backup, also a scheduled one; \"-\" is standard input"),
            Panel(PanelCommand.RecoveryKeys, "Print the recovery keys of stored backups, even if the database is lost", _ => ""),
            rotate,
            Wrapped("move-data", "Move an older installation's data, so that its server can be a node", "Only an installed panel has it."),
            new Command("service", "Run the panel as a systemd service")
            {
                Wrapped("install", "Install and start the service, or upgrade it to this file", OnlyOneFile),
                Wrapped("remove", "Remove the service, and keep its settings and data", OnlyOneFile),
            },
            new Command("package", "Build offline packages") { new BuildCommand(reader, settings).Create() },
            new Option<bool>("--version") { Description = "Print the version", Arity = ArgumentArity.Zero },
            new HelpOption("--help", "-h") { Action = new HelpWithExamples() },
        };
        foreach (var (index, client) in clients.Index())
        {
            root.Subcommands.Insert(index, client);
        }

        root.Subcommands.Single(c => c.Name == "images").Add(new SaveImagesCommand(settings).Create());
        root.Add(Completion.Create(root));
        Flags.AcceptYes(root);
        return root;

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

    // The scripts in build/package run these commands before the program starts. They are here for the help and the completion.
    private static Command Wrapped(string name, string description, string otherwise)
    {
        var command = new Command(name, description);
        command.SetAction(int (_) => throw new WrongSettingException(otherwise));
        return command;
    }

    // The options of the other commands can have both characters too, as in --image=busybox:1.37.
    private static bool IsSetting(string word, string command) =>
        word is ['-', '-', ..]
        && word.Contains('=')
        && (PanelCommand.Names.Contains(command) || command[0] == '-' ? word : word.Split('=')[0]).Contains(':');
}
