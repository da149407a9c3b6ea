namespace ClusterPanel.Core.Hosts;

/// <summary>A command that makes a host pass a check, and that can be undone exactly.</summary>
/// <param name="Script">The command, as users see it before it runs. It is a POSIX shell script.</param>
/// <param name="Undo">The command that undoes it.</param>
/// <param name="Title">What it does, if users can choose between several. Otherwise null.</param>
public sealed record HostFix(string Script, string Undo, Message? Title = null);
