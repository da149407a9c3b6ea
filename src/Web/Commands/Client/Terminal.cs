using System.Text.RegularExpressions;
using Spectre.Console;

namespace ClusterPanel.Web.Commands;

/// <summary>Results go to standard output, and all else to standard error.</summary>
internal static partial class Terminal
{
    /// <summary>True if somebody can answer.</summary>
    public static bool CanAsk => !Console.IsInputRedirected && !Console.IsErrorRedirected;

    /// <summary>True if the output can be redrawn.</summary>
    public static bool IsLive => !Console.IsOutputRedirected && Variable("TERM") is not (null or "dumb");

    /// <summary>What texts call the hosts.</summary>
    public static Core.ShownNames Hosts { get; set; } = Core.ShownNames.None;

    public static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    public static void Print(string text = "", string? style = null)
    {
        if (style is not null && IsLive && Variable("NO_COLOR") is null)
        {
            AnsiConsole.Write(new Text(Plain(text) + "\n", Style.Parse(style)));
        }
        else
        {
            Console.Out.WriteLine(Plain(text));
        }
    }

    /// <summary>For scripts, which must be those that run, and for tables, which programs read.</summary>
    public static void PrintVerbatim(string text) => Console.Out.WriteLine(WithoutControls(text));

    public static void PrintDifference(string difference)
    {
        foreach (var line in difference.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            Print(
                $"  {line[0]} {line[1..]}",
                line[0] == '+' ? "green"
                    : line[0] == '-' ? "red"
                    : null
            );
        }
    }

    /// <summary>Columns as kubectl prints them: without borders, and never wrapped, so that awk reads them.</summary>
    public static void PrintTable(string heading, IEnumerable<object?[]> rows)
    {
        List<string[]> lines = [heading.Split(' '), .. rows.Select(row => row.Select(Cell).ToArray())];
        var widths = lines[0].Select((_, column) => lines.Max(line => line[column].Length) + 3).ToList();
        lines.ForEach(line => PrintVerbatim(string.Concat(line.Zip(widths, (cell, width) => cell.PadRight(width))).TrimEnd()));

        static string Cell(object? value) => value is DateTimeOffset time ? $"{time.ToLocalTime():yyyy-MM-ddTHH:mmzzz}" : $"{value ?? "-"}";
    }

    public static void Say(string text) => Console.Error.WriteLine(Plain(text));

    /// <summary>Says what the command waits for, if that takes long enough to wonder.</summary>
    public static async Task<T> WaitAsync<T>(string what, Task<T> work)
    {
        Task patience = work.WaitAsync(TimeSpan.FromSeconds(2));
        await patience.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!work.IsCompleted)
        {
            Say(what);
        }

        return await work;
    }

    public static int Stop(string command, CommandException reason)
    {
        Say($"{command} stopped: {reason.Message}");
        return reason.ExitCode;
    }

    /// <summary>Continues only with the user's consent.</summary>
    /// <param name="question">What to ask.</param>
    /// <param name="instead">What gives the consent without a terminal.</param>
    /// <param name="name">What the user must type, or null for yes.</param>
    public static void Confirm(string question, string instead, string? name = null)
    {
        if (!CanAsk)
        {
            throw new CommandException($"There is no terminal to ask: {question} Confirm with {instead}.");
        }

        Console.Error.Write(Plain(name is null ? $"{question} [y/N] " : $"{question} Type {name} to confirm: "));
        var answer = Console.ReadLine()?.Trim();
        if (name is null ? answer?.ToLowerInvariant() is not ("y" or "yes") : answer != name)
        {
            throw new CommandException("It was not confirmed.");
        }
    }

    public static string AskSecret(string label) =>
        AnsiConsole
            .Create(new() { Out = new AnsiConsoleOutput(Console.Error), Interactive = InteractionSupport.Yes })
            .Prompt(new TextPrompt<string>(Markup.Escape($"{label}:")).Secret(null).AllowEmpty());

    public static string Plain(string text) => WithoutControls(Hosts.In(text));

    // Texts quote hosts, which must not control the terminal.
    private static string WithoutControls(string text) => Controls().Replace(text, "\uFFFD");

    [GeneratedRegex(@"[\p{Cc}-[\n\t]]", RegexOptions.CultureInvariant)]
    private static partial Regex Controls();
}
