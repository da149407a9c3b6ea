using System.CommandLine;
using ClusterPanel.Web.Commands;

namespace ClusterPanel.Web.Tests.Commands;

/// <summary>Scripts depend on every command, flag and alias, hidden ones too.</summary>
public sealed class EarlierFlagsTests
{
    private static readonly Frozen Lists = new("Web.Tests/Commands/Earlier", "flags.txt");

    public static TheoryData<string> Releases => [.. Lists.Releases];

    [Theory]
    [MemberData(nameof(Releases))]
    public void Flags_ComparedWithAnEarlierRelease_LackNothing(string release)
    {
        var gone = Lines(Lists.Read(release)).Except(Current()).ToList();

        Assert.True(gone.Count == 0, $"Scripts for {release} can depend on:\n{string.Join('\n', gone)}");
    }

    [Fact]
    public void Flags_OfARelease_AreFrozen() => Lists.Require(string.Join('\n', Current()) + "\n", Lines);

    private static string[] Lines(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static IEnumerable<string> Current()
    {
        var clients = new ClientCommands(new([], _ => throw new NotSupportedException(), (_, _) => throw new NotSupportedException()));
        var reader = new FakePackageReader(() => throw new NotSupportedException());
        var root = CommandLine.Create(clients.Create(), _ => throw new NotSupportedException(), reader, []);
        return Describe(root.Name, root).Order(StringComparer.Ordinal);
    }

    private static IEnumerable<string> Describe(string path, Command command) =>
        [
            path,
            .. command.Arguments.Select((_, index) => $"{path} ARGUMENT{index + 1}"),
            .. command.Options.SelectMany(
                option => option.Aliases.Prepend(option.Name),
                (option, name) => $"{path} {name}{(option.Arity.MinimumNumberOfValues > 0 ? " VALUE" : "")}"
            ),
            .. command.Subcommands.SelectMany(c => c.Aliases.Prepend(c.Name).SelectMany(name => Describe($"{path} {name}", c))),
        ];
}
