namespace ClusterPanel.Core.Hosts;

/// <summary>The output of a host is invalid.</summary>
/// <param name="hostName">Name of the host in the inventory.</param>
/// <param name="what">The content of the output, as the beginning of a sentence: "The facts".</param>
/// <param name="why">The invalid field, and what is wrong with it.</param>
/// <param name="inner">The parser's exception, or null.</param>
public sealed class HostAnswerException(string hostName, Message what, Message why, Exception? inner = null)
    : HostException(hostName, HostsMessages.AnswerInvalid(what, hostName, Shorten(why)), inner)
{
    // A library's message can contain the host's output.
    private const int MaxReasonLength = 300;

    /// <inheritdoc/>
    public override FailureKind Kind => FailureKind.Permanent;

    private static Message Shorten(Message why) =>
        why.English.Length <= MaxReasonLength ? why : why.WithText(why.English[..MaxReasonLength] + "…");
}
