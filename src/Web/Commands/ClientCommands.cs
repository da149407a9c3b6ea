using System.CommandLine;
using ClusterPanel.Core;

namespace ClusterPanel.Web.Commands;

/// <summary>The commands for clusters. They only call the API, so all that they do is in the browser and in the audit log.</summary>
internal sealed class ClientCommands(Func<string> dataDirectory)
{
    public Flags Flags { get; } = new();

    public HostAccess Hosts { get; } = new();

    public IReadOnlyList<Command> Create() =>
        [
            .. new SealosCommands(this).Create(),
            .. new FileCommands(this).Create(),
            new GetCommand(this).Create(),
            .. new ClusterCommands(this).Create(),
            new BackupCommands(this).Create(),
            .. LoginCommands.Create(),
        ];

    /// <summary>A command that uses the panel.</summary>
    public Command New(string name, string description, IEnumerable<Symbol> inputs, Func<Session, Task> run, params string[] examples) =>
        Local(
            name,
            description,
            inputs,
            async (line, stop) =>
            {
                using var api = new PanelClient(() => PanelLogin.Find(dataDirectory), stop);
                Terminal.Hosts = await HostNames.ReadAsync(api);
                await run(new(api, line, Flags));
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
    )
    {
        var command = new Command(name, description);
        inputs.OfType<Argument>().ToList().ForEach(command.Add);
        inputs.OfType<Option>().ToList().ForEach(command.Add);
        HelpWithExamples.Add(command, examples);
        command.SetAction(
            async (line, stop) =>
            {
                try
                {
                    // On another thread, because a prompt blocks, and Ctrl+C must end it.
                    await Task.Run(() => run(line, stop), stop);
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

    private static CommandException Reason(Exception e) =>
        e switch
        {
            CommandException known => known,
            OperationCanceledException => new(
                "What has started continues in the panel. To follow it: clusterpanel logs -f",
                CommandException.Interrupted
            ),
            InvalidInputException invalid => new(string.Join('\n', invalid.Errors.Select(f => f.Message.English))),
            IOException or UnauthorizedAccessException or TimeoutException or HttpRequestException => new(e.Message),
            _ => new(e.ToString()),
        };
}
