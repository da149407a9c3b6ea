using System.CommandLine;
using ClusterPanel.Core;

namespace ClusterPanel.Web.Commands;

/// <summary>The commands for clusters. They only call the API, so all that they do is in the browser and in the audit log.</summary>
internal sealed class ClientCommands(LocalPanels local)
{
    // Only these make a data directory. An empty one would hide that the clusters belong to another user.
    private static readonly string[] Creating = ["init", "adopt", "apply", "upload", "new-key"];

    // After Ctrl+C, the command gets this long to restore the terminal. One that waits at a prompt never ends.
    private static readonly TimeSpan Tidying = TimeSpan.FromSeconds(1);

    public Flags Flags { get; } = new();

    public HostAccess Hosts { get; } = new();

    public IReadOnlyList<Command> Create() =>
        [
            .. new SealosCommands(this).Create(),
            new AdoptCommand(this).Create(),
            new AdoptCommand(this).CreateTakeOver(),
            .. new FloatingIpCommands(this).Create(),
            .. new SettingCommands(this).Create(),
            new AddOnsCommand(this).Create(),
            new ImageCommands(this).Create(),
            .. new FileCommands(this).Create(),
            new GetCommand(this).Create(),
            .. new ClusterCommands(this).Create(),
            new DoctorCommand(this).Create(),
            .. new RemedyCommands(this).Create(),
            new MaintainCommand(this).Create(),
            new BackupCommands(this).Create(),
            .. LoginCommands.Create(),
        ];

    /// <summary>A command that uses the panel.</summary>
    public Command New(string name, string description, IEnumerable<Symbol> inputs, Func<Session, Task> run, params string[] examples) =>
        Reporting(
            name,
            description,
            inputs,
            async (line, cancellationToken) =>
            {
                await using var temporary = PanelLogin.Find(local) is null ? Temporary(line) : null;
                using var api = temporary is null
                    ? new PanelClient(() => PanelLogin.Find(local) ?? throw LocalPanels.Away, cancellationToken)
                    : new PanelClient(temporary, cancellationToken);
                try
                {
                    await UntilStoppedAsync(
                        async () =>
                        {
                            Terminal.Hosts = temporary is { IsNew: true } ? Terminal.Hosts : await HostNames.ReadAsync(api);
                            await run(new(api, line, Flags));
                        },
                        cancellationToken
                    );
                }
                catch (OperationCanceledException) when (temporary is not null)
                {
                    throw new CommandException(temporary.Interrupted, CommandException.Interrupted);
                }
            },
            examples
        );

    /// <summary>A command that needs no login.</summary>
    public static Command Local(
        string name,
        string description,
        IEnumerable<Symbol> inputs,
        Func<ParseResult, CancellationToken, Task> run,
        params string[] examples
    ) =>
        Reporting(
            name,
            description,
            inputs,
            (line, cancellationToken) => UntilStoppedAsync(() => run(line, cancellationToken), cancellationToken),
            examples
        );

    private static Command Reporting(
        string name,
        string description,
        IEnumerable<Symbol> inputs,
        Func<ParseResult, CancellationToken, Task> run,
        string[] examples
    )
    {
        var command = new Command(name, description);
        inputs.OfType<Argument>().ToList().ForEach(command.Add);
        inputs.OfType<Option>().ToList().ForEach(command.Add);
        HelpWithExamples.Add(command, examples);
        command.SetAction(
            async (line, cancellationToken) =>
            {
                try
                {
                    await run(line, cancellationToken);
                    return 0;
                }
                catch (Exception e)
                {
                    return Reason(e) is { Message: "" } silent ? silent.ExitCode : Terminal.Stop(name, Reason(e));
                }
            }
        );
        return command;
    }

    // On another thread, because a prompt blocks, and Ctrl+C must end it.
    private static async Task UntilStoppedAsync(Func<Task> run, CancellationToken cancellationToken)
    {
        var work = Task.Run(run, cancellationToken);
        try
        {
            await work.WaitAsync(cancellationToken);
        }
        finally
        {
            await work.WaitAsync(Tidying, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private TemporaryPanel Temporary(ParseResult line)
    {
        var command = line.CommandResult.Command;
        var panel = local.Temporary(
            Creating.Contains(command.Name),
            changes: command.Name == "adopt" || command.Options.Contains(Flags.Detach)
        );
        panel.NamesUnfinished = command.Name != "resume";
        return line.GetValue(Flags.Detach)
            ? throw new CommandException("--detach: No panel runs here that could continue the work. Leave it out, or start a panel first.")
            : panel;
    }

    private static CommandException Reason(Exception e) =>
        e switch
        {
            CommandException known => known,
            OperationCanceledException => new(
                "What has started continues in the panel. To follow it: clusterpanel logs -f",
                CommandException.Interrupted
            ),
            InvalidInputException invalid => new(string.Join('\n', invalid.Errors.Select(f => f.Message.English))),
            WrongSettingException or IOException or UnauthorizedAccessException or TimeoutException or HttpRequestException => new(
                e.Message
            ),
            _ => new(e.ToString()),
        };
}
